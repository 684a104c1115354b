package caseclient

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file has the command `gongzhi case start`, which uploads attachments and submits the form of a new case.

func startCaseCommand(o *options) *cobra.Command {
	var input inputFiles
	var reference string

	c := &cobra.Command{
		Use:     "start [事项代码 KIND]",
		Short:   "发起办件 / Start a case",
		Long:    startHelp,
		Example: startExamples,
		Args:    argumentRange(0, 1),
		RunE: func(c *cobra.Command, args []string) error {
			filing, form, err := readFiling(input, args, c.InOrStdin())
			if err != nil {
				return err
			}
			filing.Reference = cmp.Or(reference, filing.Reference)

			api, err := o.newClient(c)
			if err != nil {
				return err
			}
			defer api.signOut(c.Context())

			seed := cmp.Or(filing.Reference, rand.Text()) // a second run reuses the attachments of the first
			uploaded, err := input.uploadFiles(c.Context(), api, seed)
			if err != nil {
				return err
			}
			filing.Files = append(filing.Files, uploaded...)
			if filing.Form, err = input.formWithPapers(c.Context(), api, seed, form); err != nil {
				return err
			}

			result, err := api.file(c.Context(), filing)
			if err != nil {
				return err
			}

			printFilingNotes(c.ErrOrStderr(), result)
			return printValue(c.OutOrStdout(), o.json, result, func(w io.Writer, r cases.FilingResult) {
				fmt.Fprintln(w, sanitize(r.Number))
			})
		},
	}

	input.addInputFlags(c)
	c.Flags().StringVar(&reference, "reference", "",
		"本办件在对接系统中的编号；同一编号仅发起一次 / with a token: your own number, which starts one case only")
	return o.addCommonFlags(c)
}

// readFiling returns the filing that the files and the argument, a kind, describe. It returns the form separately.
func readFiling(
	input inputFiles, args []string, stdin io.Reader,
) (filing cases.CaseInput, form map[string]json.RawMessage, err error) {
	filing.Files = []string{}
	if form, err = input.read(stdin, &filing); err != nil {
		return filing, nil, err
	}

	if len(args) == 1 {
		kind := procedure.Kind(args[0])
		if filing.Kind != "" && filing.Kind != kind {
			return filing, nil, errors.New("事项代码与 --body 中的 kind 不一致\nThe kind differs from that in --body")
		}
		filing.Kind = kind
	}

	if filing.Kind == "" || form == nil {
		return filing, nil, errors.New("请指定事项代码，并用 --form 提供申请表的 JSON 文件；或用 --body 提供包含 kind 和 form 的请求\n" +
			"Give a kind and --form FILE, or --body FILE with kind and form")
	}
	return filing, form, nil
}

// file files a case, and waits for the engine to confirm it. The result stays pending if the engine does not.
func (c *client) file(ctx context.Context, filing cases.CaseInput) (result cases.FilingResult, _ error) {
	err := c.postCommand(ctx, "/cases", filing, &result)
	if _, unknown := errors.AsType[transientError](err); unknown {
		return result, fmt.Errorf(
			"%w\n办件可能已发起。使用相同的 --reference 重试不会重复发起；如未指定该参数，请先用 gongzhi case list 查看\n"+
				"The case may have started. Repeat with the same --reference, or check \"gongzhi case list\" first", err,
		)
	}
	if err != nil || result.State != record.CommandPending {
		return result, err
	}

	isDone, err := c.awaitCommand(ctx, result.Command)
	if isDone {
		result.State, result.Where = record.CommandDone, ""
	}
	return result, err
}

// printFilingNotes prints what the user should know of a case that has been filed.
func printFilingNotes(w io.Writer, result cases.FilingResult) {
	if result.State == record.CommandPending {
		fmt.Fprintln(w, "注意：办件已经保存，流程引擎还没有确认。它恢复以后自动开始办理，不必重新发起")
	}
}
