package records

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"gongzhi/app/maintenance/repair"
)

// RecoverCommand returns the command that rebuilds, from the event log, the open cases that the engine has lost. run
// does the work. data receives the flag --data; it is nil in a cluster.
func RecoverCommand(data *string, run func(context.Context, io.Writer, repair.RecoverOptions) error) *cobra.Command {
	var o repair.RecoverOptions
	c := &cobra.Command{
		Use:   "recover [办件编号…]",
		Short: "流程引擎的数据丢了或者旧了：按记录重建在办的办件",
		Long: "逐件核对记录和流程引擎，把引擎里没有的、比记录旧的在办办件按记录重建。待办、期限和编号不变，通知、公告和子办件不会重发。\n" +
			"本来就一致的不动；不能重建的列出原因，记录原样保留。中断了可以再执行。不写编号就是全部。",
		RunE: func(c *cobra.Command, numbers []string) error {
			o.Numbers = numbers
			return run(AsOperator(c.Context()), c.OutOrStdout(), o)
		},
	}

	c.Flags().BoolVar(&o.DryRun, "dry-run", false, "预演：只说哪些能重建，不改动")
	if data != nil {
		c.Short += "；程序须先停下"
		c.Flags().StringVar(data, "data", "./data", "数据目录")
	}

	return c
}
