package records

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/restorestore"
	"gongzhi/internal/store/stores"
)

// This file has the command last-numbers. After a restore, case numbers skip ahead so that none is issued twice. An
// operator who knows the last numbers that were really issued can state them, and numbering continues from there.

func lastNumbersCommand(url string) *cobra.Command {
	d := database{known: url}
	return d.addDatabaseFlags(&cobra.Command{
		Use:   "last-numbers [NUMBER...]",
		Short: "恢复数据后，声明各类办件最后发出的编号，以便接续编号",
		Args:  cobra.ArbitraryArgs,
		Long: "恢复数据后，办件编号将跳过一个号段。如能确定某类办件最后发出的编号，可在启动前声明，系统将接续编号；未声明的类别仍跳号。" +
			"声明的编号小于实际编号会导致重号。未指定编号时，仅列出各类办件的当前编号。",
		RunE: func(c *cobra.Command, numbers []string) error {
			return d.applyChange(c, func(ctx context.Context, s *stores.Store) (string, error) {
				return stateLastNumbers(ctx, s, numbers, c.ErrOrStderr())
			})
		},
	})
}

// stateLastNumbers states the last numbers and returns the message to print. Without numbers it lists all series.
func stateLastNumbers(ctx context.Context, s *stores.Store, numbers []string, warnings io.Writer) (string, error) {
	// A restore with PostgreSQL's own tools is recorded first, or the next start would skip numbers after the
	// statement. A failure is a warning, as at the start, because a hosted PostgreSQL may always refuse the check.
	restore, err := s.DetectRestore(ctx, time.Now())
	if err != nil {
		fmt.Fprintf(warnings,
			"注意：查不出数据库是不是用 PostgreSQL 自己的工具恢复的（%v）。启动以后请不带编号再执行一次，核对下一件的编号\n",
			err)
	}
	if restore != nil {
		fmt.Fprintln(warnings, "注意：数据库曾恢复或发生主备切换，现已记录。未声明的类别将跳号，对接系统将收到 system.restored")
	}

	if err := each.IgnoreBadItems(s.ReloadPublished(ctx)); err != nil {
		return "", err
	}

	names := map[string][]string{} // the names of the procedures, by prefix
	for _, p := range slices.Concat(catalog.All(), s.Catalog()) {
		if !slices.Contains(names[p.Prefix], p.Name) {
			names[p.Prefix] = append(names[p.Prefix], p.Name)
		}
	}

	prefixes := slices.Sorted(maps.Keys(names))
	describe := func(n restorestore.Numbering) string {
		return fmt.Sprintf("数据里编到 %s，下一件是 %s（%s）", n.Known, n.Next, strings.Join(names[n.Prefix], "、"))
	}
	if len(numbers) == 0 {
		all, err := s.NumberingsAfterRestore(ctx, prefixes)
		return strings.Join(slicex.Map(all, describe), "\n"), err
	}

	stated, err := s.StateLastNumbers(ctx, prefixes, numbers)
	if err != nil {
		return "", fmt.Errorf("编号均未改动：%w", err)
	}
	return strings.Join(slicex.Map(stated, describe), "\n") + "\n改动已写进操作日志。没有声明的各类照旧跳号", nil
}
