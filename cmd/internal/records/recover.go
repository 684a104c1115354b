package records

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"gongzhi/internal/app/maintenance/repair"
)

// RecoverCommand returns the command that rebuilds, from the event log, the open cases that the engine has lost. run
// does the work. data receives the flag --data; it is nil in a cluster.
func RecoverCommand(data *string, run func(context.Context, io.Writer, repair.RecoverOptions) error) *cobra.Command {
	var o repair.RecoverOptions
	c := &cobra.Command{
		Use:   "recover [办件编号…]",
		Short: "流程引擎数据丢失或过时后，按记录重建在办件",
		Long: "逐件核对记录和流程引擎，按记录重建引擎中缺失或进度落后的在办件。待办、期限和编号不变，通知、公告和子办件不会重发。\n" +
			"核对一致的办件不作改动；无法重建的列出原因，记录原样保留。中断后可重新执行。未指定编号时处理全部办件。",
		RunE: func(c *cobra.Command, numbers []string) error {
			o.Numbers = numbers
			return run(AsOperator(c.Context()), c.OutOrStdout(), o)
		},
	}

	c.Flags().BoolVar(&o.DryRun, "dry-run", false, "预演：仅列出可重建的办件，不作改动")
	if data != nil {
		c.Short += "；须先停止程序"
		c.Flags().StringVar(data, "data", "./data", "数据目录")
	}

	return c
}
