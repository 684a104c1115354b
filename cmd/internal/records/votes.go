package records

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/verify"
)

// voteCommand returns the command that recounts a vote from its export. It opens no database.
func voteCommand() *cobra.Command {
	var key string
	var points, receipts []string
	var asJSON bool

	c := &cobra.Command{
		Use:   "vote FILE",
		Short: "仅依据公开的导出文件重新计票（.ndjson、.gz，- 为标准输入）",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			known := verify.Known{Key: key}
			for _, name := range receipts {
				text, err := os.ReadFile(name)
				if err != nil {
					return err
				}
				known.Receipts = append(known.Receipts, string(text))
			}

			var r verify.Report
			err := withInput(c, args[0], func(in io.Reader) (err error) {
				file := bufio.NewReader(in)
				start, _ := file.Peek(1 << 10) // Verify reports a read error
				if known.Checkpoints, err = readCheckpoints(points, findVoteNumber(start)); err != nil {
					return err
				}
				r, err = known.Verify(file)
				return err
			})
			if err != nil {
				return err
			}

			return printVote(c.OutOrStdout(), r, asJSON)
		},
	}

	c.Flags().StringVar(&key, "key", "", "签名公钥（见公告），默认使用文件自带的公钥")
	c.Flags().StringArrayVar(&points, "checkpoint", nil, "留存的检查点文件或目录，可指定多个")
	c.Flags().StringArrayVar(&receipts, "receipt", nil, "回执文件，用于在公布的名单和表决票明细中查找您的表决票，可指定多个")
	c.Flags().BoolVar(&asJSON, "json", false, "输出 JSON")
	return c
}

var voteNumber = regexp.MustCompile(`"number":"([^"]+)"`)

// findVoteNumber returns the vote's number from the first bytes of an export, or "".
func findVoteNumber(start []byte) string {
	if found := voteNumber.FindSubmatch(start); found != nil {
		return string(found[1])
	}
	return ""
}

// readCheckpoints returns the texts of the checkpoint files at paths. From a folder it takes only those of the poll
// with this number.
func readCheckpoints(paths []string, number string) ([]string, error) {
	var kept []string
	for _, path := range paths {
		files, err := os.ReadDir(path)
		if err != nil { // no folder
			text, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			kept = append(kept, string(text))
			continue
		}
		for _, f := range files {
			if f.IsDir() {
				continue
			}
			text, err := os.ReadFile(filepath.Join(path, f.Name()))
			if err != nil {
				return nil, err
			}
			if strings.Contains(string(text), "gongzhi/"+number+"\n") {
				kept = append(kept, string(text))
			}
		}
	}
	return kept, nil
}

// checkpointCommand returns the command that compares a poll's checkpoint with saved ones, to detect a forked or
// shortened ledger.
func checkpointCommand() *cobra.Command {
	var key string
	var points []string
	var asJSON bool

	c := &cobra.Command{
		Use:   "checkpoint FILE",
		Short: "比对指定检查点与留存的检查点，核验投票记录是否分叉或回退",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			number, _, _ := strings.Cut(strings.TrimPrefix(key, "gongzhi/"), "+")
			kept, err := readCheckpoints(points, number)
			if err != nil {
				return err
			}

			var r verify.Comparison
			err = withInput(c, args[0], func(in io.Reader) error {
				later, err := io.ReadAll(in)
				if err != nil {
					return err
				}
				r, err = verify.CompareCheckpoints(string(later), kept, key)
				return err
			})
			if err != nil {
				return err
			}

			return printComparison(c.OutOrStdout(), r, asJSON)
		},
	}

	c.Flags().StringVar(&key, "key", "", "签名公钥（见公告）")
	c.Flags().StringArrayVar(&points, "kept", nil, "留存的检查点文件或目录，可指定多个")
	c.Flags().BoolVar(&asJSON, "json", false, "输出 JSON")

	for _, name := range []string{"key", "kept"} {
		if err := c.MarkFlagRequired(name); err != nil {
			panic(err) // the flags are named above
		}
	}

	return c
}

// printComparison prints the checks of a comparison of checkpoints, and returns an error if one has failed.
func printComparison(out io.Writer, r verify.Comparison, asJSON bool) error {
	if asJSON {
		if err := printJSON(out, r); err != nil {
			return err
		}
	} else {
		fmt.Fprintf(out, "表决 %s：%s 签到第 %d 条\n", r.Number, r.At.In(calendar.Zone).Format(time.DateTime), r.Size)
		printChecks(out, r.Checks)
	}
	if !r.OK() {
		return errors.New("账本与留存的检查点不符")
	}
	return nil
}

func verifyReceiptCommand() *cobra.Command {
	var key string
	var asJSON bool
	c := &cobra.Command{
		Use:   "receipt FILE",
		Short: "核验回执对应的表决票是否已记入经签名的投票记录",
		Args:  cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			var r verify.Receipt
			err := withInput(c, args[0], func(in io.Reader) (err error) {
				r, err = verify.VerifyReceipt(in, key)
				return err
			})
			if err != nil {
				return err
			}
			return printReceipt(c.OutOrStdout(), r, asJSON)
		},
	}

	c.Flags().StringVar(&key, "key", "", "签名公钥（见公告）")
	c.Flags().BoolVar(&asJSON, "json", false, "输出 JSON")
	if err := c.MarkFlagRequired("key"); err != nil {
		panic(err) // the flag is named two lines above
	}

	return c
}

// withInput calls use with a file, or with standard input for -. It decompresses gzip, whatever the file's name.
func withInput(c *cobra.Command, name string, use func(io.Reader) error) error {
	in := c.InOrStdin()
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return err
		}
		defer func() { _ = f.Close() }() // it was only read
		in = f
	}

	buffered := bufio.NewReader(in)
	if magic, _ := buffered.Peek(2); !bytes.Equal(magic, []byte{0x1f, 0x8b}) {
		return use(buffered)
	}
	unpacked, err := gzip.NewReader(buffered)
	if err != nil {
		return fmt.Errorf("解压：%w", err)
	}

	return use(unpacked)
}

func printJSON(out io.Writer, v any) error {
	enc := json.NewEncoder(out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

// printVote prints every check and the result. It fails when a check failed.
func printVote(out io.Writer, r verify.Report, asJSON bool) error {
	if asJSON {
		if err := printJSON(out, r); err != nil {
			return err
		}
	} else {
		fmt.Fprintf(out, "表决 %s：%s\n", r.Number, r.Title)
		printChecks(out, r.Checks)
		printCount(out, r)
	}
	failed := slicex.Count(r.Checks, func(c verify.Check) bool { return c.State == verify.Failed })
	if failed > 0 {
		return fmt.Errorf("核验未通过：%d 项不符", failed)
	}
	return nil
}

var marks = map[verify.State]string{verify.Passed: "✓", verify.Failed: "✗", verify.Warned: "！", verify.Skipped: "－"}

func printChecks(out io.Writer, checks []verify.Check) {
	made := 0
	for _, c := range checks {
		fmt.Fprintf(out, "  %s %s（%s）\n", marks[c.State], c.Title, c.Code)
		if c.Detail != "" {
			fmt.Fprintf(out, "      %s", c.Detail)
			if c.Found > 1 {
				fmt.Fprintf(out, "（共 %d 处）", c.Found)
			}
			fmt.Fprintln(out)
		}
		if c.State != verify.Skipped {
			made++
		}
	}
	fmt.Fprintf(out, "共 %d 项，核验了 %d 项\n", len(checks), made)
}

// printCount prints the totals, thresholds and outcome of a recounted vote. It prints nothing without an outcome.
func printCount(out io.Writer, r verify.Report) {
	if r.Outcome == "" {
		return
	}

	fmt.Fprintf(out, "\n%s\n规则：%s；计票单位：%s\n清册核对码：%s（含姓名的清册不公开，请与公告对照）\n签名公钥：%s\n",
		r.Question, r.Rule, r.Counting, r.Print, r.Key)
	fmt.Fprintf(out, "清册 %s，收到 %d 张票（含改票）\n", formatWeight(r.Totals.All), r.Ballots)
	if r.Late > 0 || r.SetAside > 0 {
		fmt.Fprintf(out, "据文件所记，截止前收到、截止后录入的 %d 张，写明原因没有计入的纸质票 %d 张\n",
			r.Late, r.SetAside)
	}

	fmt.Fprintf(out, "  同意 %s\n  不同意 %s\n  弃权 %s\n",
		formatWeight(r.Totals.Yes), formatWeight(r.Totals.No), formatWeight(r.Totals.Abstain))
	for _, t := range r.Tests {
		fmt.Fprintf(out, "  %s %s\n", marks[thresholdState(t)], formatThreshold(t))
	}

	if r.Void {
		fmt.Fprintln(out, "据文件所记，本次表决无效：下面的结论只是当时的计票，不作数。")
	}

	if r.AreasWithheld {
		fmt.Fprintf(out,
			"公布的结论：%s\n各选项的面积不公开：同意的面积是否达到比例，凭这个文件核验不了。组织单位、街道、监票人和审计可以下载完整的表决数据核验。\n",
			verify.OutcomeName(r.Outcome))
		return
	}

	fmt.Fprintf(out, "重新计票的结论：%s\n", verify.OutcomeName(r.Outcome))
}

// thresholdState returns Passed or Failed for the test of a threshold, or Skipped if it decides nothing or its
// figures are withheld.
func thresholdState(t verify.Result) verify.State {
	switch {
	case !t.Decides || t.Withheld:
		return verify.Skipped
	case t.Met:
		return verify.Passed
	}
	return verify.Failed
}

// formatThreshold says what the test of a threshold compared: 同意的面积 543,200.00/700,000.00，须 3/4 以上.
func formatThreshold(t verify.Result) string {
	who := map[string]string{"all": "全体", "participants": "参与表决", "yes": "同意"}
	of, number := "人数", func(n int64) string { return fmt.Sprint(n) }
	if t.Measure == "area" {
		of, number = "面积", formatHundredthsAsSquareMetres
	}

	ratio := fmt.Sprintf("%d/%d 以上", t.Num, t.Den)
	if t.Strict {
		ratio = fmt.Sprintf("超过 %d/%d", t.Num, t.Den)
	}
	if t.Withheld {
		said := map[bool]string{true: "达到", false: "未达到"}[t.Met]
		return fmt.Sprintf("%s%s／%s%s：不公开，须%s；公布为%s", who[t.Part], of, who[t.Whole], of, ratio, said)
	}

	return fmt.Sprintf("%s%s／%s%s：%s/%s，须%s",
		who[t.Part], of, who[t.Whole], of, number(t.Left), number(t.Right), ratio)
}

// formatWeight formats the number of voters and their area, or the number alone if there is no area.
func formatWeight(w verify.Weight) string {
	if w.Area == 0 {
		return fmt.Sprintf("%d", w.Heads)
	}
	return fmt.Sprintf("%d 人、%s 平方米", w.Heads, formatHundredthsAsSquareMetres(w.Area))
}

func formatHundredthsAsSquareMetres(area int64) string {
	return fmt.Sprintf("%d.%02d", area/100, area%100)
}

func printReceipt(out io.Writer, r verify.Receipt, asJSON bool) error {
	if asJSON {
		return printJSON(out, r)
	}

	choice := map[string]string{"yes": "同意", "no": "不同意", "abstain": "弃权"}[r.Choice]
	channel := map[string]string{"web": "网上", "paper": "纸质", "door": "入户"}[r.Channel]
	var b strings.Builder
	fmt.Fprintf(&b, "✓ 回执有效：这张票在表决 %s 的账本里，第 %d 条\n", r.Number, r.Index+1)
	fmt.Fprintf(&b, "  跟踪码 %s\n  %s，%s，第 %d 版，%s\n", r.Tracker, choice, channel, r.N, formatWeight(r.Weight))
	if r.Listed != "" {
		fmt.Fprintf(&b, "  在公布的票表里，编号 %s\n", r.Listed)
	}

	fmt.Fprintf(&b, "  收到 %s\n", r.At.In(calendar.Zone).Format(time.DateTime))
	fmt.Fprintf(&b, "  检查点签到第 %d 条，%s\n", r.Size, r.Signed.In(calendar.Zone).Format(time.DateTime))
	_, err := io.WriteString(out, b.String())
	return err
}
