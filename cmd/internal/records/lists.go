package records

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os/user"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
)

// listCommand returns the commands that export and import a district's list of community work, as the page 清单 does.
func listCommand(url string) *cobra.Command {
	list := &cobra.Command{Use: "list", Short: "社区工作清单：下载表格、核对差异、导入"}
	list.AddCommand(exportListCommand(url), importListCommand(url))
	return list
}

func exportListCommand(url string) *cobra.Command {
	d, district := database{known: url}, ""
	c := d.addDatabaseFlags(&cobra.Command{
		Use:   "table FILE.xlsx",
		Short: "将现行清单导出为表格，供修改后导入；尚无清单时导出空表",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return d.withStore(c, func(s *stores.Store) error {
				current, err := loadListInForce(c.Context(), s, district)
				if err != nil {
					return err
				}
				content, err := lists.Write(lists.WithoutAdmitted(current.Items))
				if err != nil {
					return err
				}
				if err = writeNew(args[0], content, 0o644); err == nil {
					fmt.Fprintf(c.OutOrStdout(), "已写入 %s：%d 项\n",
						args[0], len(lists.WithoutAdmitted(current.Items)))
				}
				return err
			})
		},
	})

	c.Flags().StringVar(&district, "district", "", "区的单位编码；仅有一个区时可省略")
	return c
}

func importListCommand(url string) *cobra.Command {
	d := database{known: url}
	var district, why string
	var yes bool
	var answers answerFlag

	c := d.addDatabaseFlags(&cobra.Command{
		Use:   "import FILE",
		Short: "核对清单（.xlsx、.csv）与现行清单的差异；加 --yes 后执行导入",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			content, err := readFile(args[0], lists.MaxBytes)
			if err != nil {
				return err
			}
			return d.withStore(c, func(s *stores.Store) error {
				return importList(c.Context(), c.OutOrStdout(), s, newTableFile(c, args[0], content, answers), district,
					strings.TrimSpace(why), yes)
			})
		},
	})

	c.Flags().StringVar(&district, "district", "", "区的单位编码；仅有一个区时可省略")
	c.Flags().StringVar(&why, "why", "", "修改说明，将写入公告")
	answers = addAnswerFlag(c)
	c.Flags().BoolVar(&yes, "yes", false, "已核对差异，导入并公布")
	return c
}

// importList prints how f differs from the district's list. If it differs and yes is set, it publishes f with
// why as the reason.
func importList(
	ctx context.Context, out io.Writer, s *stores.Store, f tableFile, district, why string, yes bool,
) error {
	current, err := loadListInForce(ctx, s, district)
	if err != nil {
		return err
	}

	report, err := lists.Read(ctx, f.name, f.content, current.Items, f.answers)
	if err != nil {
		return err
	}
	if err := f.printSummaryOrRefuse(out, report.Summary); err != nil {
		return err
	}

	for _, w := range report.Wordless {
		if w.Kind == "negative" && len(w.Keywords) > 0 {
			fmt.Fprintf(out, "负面事项「%s」没有填检索词，按名称取了「%s」；部门还有别的说法的，请填在表里\n",
				w.Title, strings.Join(w.Keywords, "、"))
		}
	}

	next := lists.MergeAdmitted(report.OwnItems(), current.Items)
	changes := lists.Diff(current.Items, next)
	for _, removal := range report.Removals {
		fmt.Fprintf(out, "请留意：%s。\n", removal)
	}

	fmt.Fprintf(out, "与现行清单（%s）相比有 %d 处差别：\n", cmp.Or(current.Version, "还没有清单"), len(changes))
	for _, ch := range changes {
		item := cmp.Or(ch.New, ch.Old)
		fmt.Fprintf(out, "  %s %s\n",
			map[string]string{"add": "新增", "change": "修改", "remove": "移出"}[ch.Op], item.Citation())
	}

	switch {
	case len(changes) == 0:
		return nil
	case !yes:
		fmt.Fprintln(out, "还没有保存。核对无误后加上 --yes 再执行一次。")
		return nil
	}

	now, err := app.CaseTime(ctx, s)
	if err != nil {
		return err
	}

	v, err := s.ImportNextList(AsOperator(ctx), record.ListVersion{
		District:  current.District,
		Base:      current.Version,
		Why:       lists.VersionReason(why, current.Version),
		By:        operatorName(),
		Published: now,
		Items:     next,
	})
	if err == nil {
		fmt.Fprintf(out, "已公布清单 %s 版，共 %d 项\n", v.Version, len(next))
	}

	return err
}

// operatorName names the operating system's user for the audit log: a command has no account in the program.
func operatorName() string {
	if u, err := user.Current(); err == nil {
		return "命令行（" + u.Username + "）"
	}
	return "命令行"
}

// loadListInForce returns a district's current list, or an empty one without a version. district may be "" if
// there is only one.
func loadListInForce(ctx context.Context, s *stores.Store, district string) (record.ListVersion, error) {
	units, err := s.Units(ctx)
	if err != nil {
		return record.ListVersion{}, err
	}

	known := slicex.FilterMap(units, func(u record.Unit) (string, bool) {
		return u.Code, u.IsDistrict() && (district == "" || u.Code == district)
	})
	switch {
	case len(known) == 0 && district != "":
		return record.ListVersion{}, fmt.Errorf("未找到编码为 %s 的区", district)
	case len(known) == 0:
		return record.ListVersion{}, errors.New("尚未建立区，请先用 unit add 建立")
	case len(known) > 1:
		return record.ListVersion{}, fmt.Errorf("有 %d 个区，请用 --district 指定其中之一：%s",
			len(known), strings.Join(known, "、"))
	}

	list, err := s.List(ctx, known[0], "")
	if procedure.IsNotFound(err) {
		return record.ListVersion{District: known[0]}, nil
	}
	return list, err
}

// withStore reads the settings into d.cfg, opens the database, checks its keys, calls work and closes the database.
func (d *database) withStore(c *cobra.Command, work func(*stores.Store) error) (err error) {
	if d.cfg, err = d.loadSettings(); err != nil {
		return err
	}
	s, err := d.connect(c)
	if err != nil {
		return err
	}
	if err := keyring.Check(c.Context(), d.cfg.Keys(), s, d.verifies); err != nil {
		return errors.Join(err, s.Close())
	}
	return errors.Join(work(s), s.Close())
}
