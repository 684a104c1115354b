package records

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/record"
	"gongzhi/store"
)

// reorganiseCommand returns the command that moves or merges a unit. It reaches across the areas of administrators.
func (d *database) reorganiseCommand(use, short string, merge bool) *cobra.Command {
	var yes bool
	c := &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(2), RunE: func(c *cobra.Command, args []string) error {
		return d.change(c, func(ctx context.Context, s *store.Store) (string, error) {
			done, err := s.Reorganise(ctx, record.Reorganisation{Unit: args[0], To: args[1], Merge: merge, Preview: !yes})
			end := "还没有保存。确认无误，请加上 --yes 再运行一次。"
			if yes {
				end = "已保存。"
			}
			return done.Summary + "\n  " + strings.Join(done.Changes, "\n  ") + "\n" + end, err
		})
	}}
	c.Flags().BoolVar(&yes, "yes", false, "保存；不写则只列出会有哪些变化")
	return d.flags(c)
}
