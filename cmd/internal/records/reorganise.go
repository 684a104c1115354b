package records

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// reorganiseCommands returns the commands that move and merge a unit. Unlike an administrator, they are not
// limited to one area.
func (d *database) reorganiseCommands() []*cobra.Command {
	move := &cobra.Command{Use: "move CODE PARENT", Short: "将单位划转至其他上级单位"}
	merge := &cobra.Command{Use: "merge CODE INTO", Short: "将单位并入其他同级单位"}
	var yes bool

	run := func(c *cobra.Command, args []string) error {
		return d.applyChange(c, func(ctx context.Context, s *stores.Store) (string, error) {
			done, err := s.Reorganise(ctx, record.Reorganisation{
				Unit:    args[0],
				To:      args[1],
				Merge:   c == merge,
				Preview: !yes,
			})
			end := "还没有保存。确认无误，请加上 --yes 再运行一次。"
			if yes {
				end = "已保存。"
			}
			return done.Summary + "\n  " + strings.Join(done.Changes, "\n  ") + "\n" + end, err
		})
	}

	for _, c := range []*cobra.Command{move, merge} {
		c.Args, c.RunE = cobra.ExactArgs(2), run
		c.Flags().BoolVar(&yes, "yes", false, "保存变更；未指定时仅预览")
	}
	return []*cobra.Command{d.addDatabaseFlags(move), d.addDatabaseFlags(merge)}
}
