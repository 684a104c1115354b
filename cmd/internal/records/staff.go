package records

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gongzhi/calendar"
	"gongzhi/internal/app"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/internal/store/stores"
	"gongzhi/server/admin"
)

// staffCommand returns the commands that import units, people and posts from one table, as the page 批量导入 does.
func staffCommand(url string) *cobra.Command {
	all := &cobra.Command{Use: "staff", Short: "单位、人员和岗位：下载空表、预演、导入"}
	d := database{known: url}
	passwords := ""
	yes := false
	var answers answerFlag

	c := d.addDatabaseFlags(&cobra.Command{
		Use:   "import FILE",
		Short: "预览表格（.xlsx、.xls、.csv）将新增的内容；加 --yes 后执行导入",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			content, err := readFile(args[0], staff.MaxBytes)
			if err != nil {
				return err
			}
			return d.applyChange(c, func(ctx context.Context, s *stores.Store) (string, error) {
				unlocked, err := keyring.Unlock(ctx, s, d.cfg.Keys())
				if err != nil {
					return "", err
				}
				change, err := previewStaffImport(ctx, c.OutOrStdout(), s, newTableFile(c, args[0], content, answers))
				if !unlocked &&
					slices.ContainsFunc(slices.Collect(maps.Values(change.Contacts)), func(c record.Contact) bool {
						return c.Phone+c.Mail != ""
					}) {
					return "",
						errors.New("手机和邮箱须加密保存，但缺少该数据库的密钥（ballot.key 或 GONGZHI_BALLOT_KEY）。如从未启动服务，请先启动一次。本次未导入")
				}
				if err != nil || !yes {
					return "还没有保存。核对无误后加上 --yes 再执行一次。", err
				}
				return saveStaff(ctx, s, change, passwords)
			})
		},
	})

	c.Flags().StringVar(&passwords, "passwords", "", "保存新账号初始密码的文件")
	answers = addAnswerFlag(c)
	c.Flags().BoolVar(&yes, "yes", false, "已核对，确认导入")

	all.AddCommand(c, &cobra.Command{
		Use:   "table FILE.xlsx",
		Short: "生成空白表格",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			content, err := staff.Template()
			if err != nil {
				return err
			}
			if err = writeNew(args[0], content, 0o644); err == nil {
				fmt.Fprintln(c.OutOrStdout(), "已写入 "+args[0])
			}
			return err
		},
	})

	return all
}

// previewStaffImport prints and returns the units, accounts and posts that f would add. It refuses open questions
// and invalid rows.
func previewStaffImport(
	ctx context.Context, out io.Writer, s *stores.Store, f tableFile,
) (none record.Staffing, _ error) {
	now, err := app.CaseTime(ctx, s)
	if err != nil {
		return none, err
	}

	known, err := staff.LoadKnown(ctx, s, record.Everywhere, calendar.DateOf(now).String())
	if err != nil {
		return none, err
	}

	r, err := staff.Read(ctx, f.name, f.content, f.answers, known)
	if err != nil {
		return none, err
	}
	if err := f.printSummaryOrRefuse(out, r.Summary); err != nil {
		return none, err
	}

	fmt.Fprintf(out, "将增加 %d 个单位、%d 个账号、%d 个岗位；%d 个岗位已经有了\n",
		len(r.Units), len(r.Users), r.Added, r.Same)
	for _, m := range r.Misplaced {
		fmt.Fprintf(out, "请留意 %s：%s\n", m.At(), m.Why)
	}

	for _, c := range r.Custom {
		fmt.Fprintf(out, "  新设岗位 %s\n", staff.DescribePost(c.Appoint(record.Post{})))
	}
	for _, u := range r.Units {
		fmt.Fprintf(out, "  单位 %s %s，上级 %s\n", u.Code, u.Name, u.Parent)
	}

	for _, u := range r.Users {
		fmt.Fprintf(out, "  账号 %s %s\n", u.ID, u.Name)
	}
	for _, login := range slices.Sorted(maps.Keys(r.Names)) {
		fmt.Fprintf(out, "  改正姓名 %s %s，原为 %s\n", login, r.Names[login], known.Users[login].Name)
	}

	for _, p := range r.Posts {
		fmt.Fprintf(out, "  岗位 %s %s·%s，%s\n",
			p.User, p.UnitName, p.RoleName, strings.TrimSuffix(p.From+" 起至 "+p.To, "至 "))
	}
	if len(r.Placements) > 0 {
		fmt.Fprintf(out, "  修改 %d 个已有岗位的科室或者上级\n", len(r.Placements))
	}

	for _, d := range r.Departures {
		fmt.Fprintf(out, "  表里不再有 %s %s·%s；不会免去，要免去的请在页面上导入\n", d.User, d.UnitName, d.Post)
	}
	for _, login := range slices.Sorted(maps.Keys(r.Contacts)) {
		c := r.Contacts[login].Masked()
		office := strings.ReplaceAll(c.OfficePhone, " ", "")
		fmt.Fprintf(out, "  联系方式 %s %s\n",
			login, strings.Join(strings.Fields(c.Phone+" "+office+" "+c.Mail+" "+c.Workplace), "，"))
	}

	return r.Staffing, nil
}

// saveStaff generates initial passwords, writes them to the new file named to, stores the import, and returns the
// message to print.
func saveStaff(ctx context.Context, s *stores.Store, change record.Staffing, to string) (string, error) {
	if len(change.Users) == 0 {
		return "已导入", s.ApplyStaffing(ctx, change)
	}
	if to == "" {
		return "", errors.New("表中有新账号，请用 --passwords 指定保存初始密码的文件。本次未导入")
	}

	passwords, err := admin.FirstPasswords(&change)
	if err != nil {
		return "", err
	}
	var lines []byte
	for _, u := range change.Users {
		lines = fmt.Appendf(lines, "%s　%s　初始密码 %s\n", u.ID, u.Name, passwords[u.ID])
	}

	if err := writeNew(to, lines, 0o600); err != nil {
		return "", err
	}
	if err := s.ApplyStaffing(ctx, change); err != nil {
		return "", errors.Join(err, os.Remove(to))
	}

	return "已导入。初始密码在 " + to + "，分别告诉本人以后请删除", nil
}
