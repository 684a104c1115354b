package caseclient

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/text/width"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file has the commands that list the user's tasks, show one, and answer one.

// taskPath returns the API path for a task id as a user typed it, also in full-width.
func taskPath(typed string) (string, error) {
	id := strings.TrimSpace(width.Fold.String(typed))
	number, sequence, _ := strings.Cut(id, ".")
	if number == "" || sequence == "" || strings.Contains(id, "/") {
		return "", errors.New("请指定待办编号，如 XW-ZR-2026-014.7\nGive a task's id, as \"gongzhi case tasks\" lists it")
	}
	return "/tasks/" + url.PathEscape(id), nil
}

func listTasksCommand(o *options) *cobra.Command {
	var kind, text string

	c := &cobra.Command{
		Use:   "tasks",
		Short: "列出本人的待办 / List your open tasks",
		Args:  argumentRange(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			api, err := o.newClient(c)
			if err != nil {
				return err
			}
			defer api.signOut(c.Context())

			query := url.Values{"box": {"todo"}}
			if kind != "" {
				query.Set("kind", kind)
			}
			if text != "" {
				query.Set("text", text)
			}

			rows, _, err := api.getRows(c.Context(), "/tasks", query, 0)
			if err != nil {
				return err
			}
			return printValue(c.OutOrStdout(), o.json, rows, printTasks)
		},
	}

	c.Flags().StringVar(&kind, "kind", "", "按事项筛选，如 admission / only this kind")
	c.Flags().StringVar(&text, "text", "", "按办件的编号、标题查找 / search for a case's number or title")
	return o.addCommonFlags(c)
}

func showTaskCommand(o *options) *cobra.Command {
	return o.addCommonFlags(&cobra.Command{
		Use:   "task <待办编号 TASK>",
		Short: "查看待办的可选答复及所需内容 / Show the answers that a task allows, and what each needs",
		Long:  taskHelp,
		Args:  argumentRange(1, 1),
		RunE: func(c *cobra.Command, args []string) error {
			path, err := taskPath(args[0])
			if err != nil {
				return err
			}

			api, err := o.newClient(c)
			if err != nil {
				return err
			}
			defer api.signOut(c.Context())

			var raw json.RawMessage
			if err := api.get(c.Context(), path, &raw); err != nil {
				return err
			}
			if err := printValue(c.OutOrStdout(), o.json, raw, printTask); err != nil || o.json {
				return err
			}
			return printFormOfTask(c.Context(), api, c.OutOrStdout(), raw)
		},
	})
}

// printFormOfTask prints the fields that an answer to a task may write, if one of its answers takes the case's form.
func printFormOfTask(ctx context.Context, api *client, w io.Writer, task json.RawMessage) error {
	var detail cases.TaskDetail
	if err := json.Unmarshal(task, &detail); err != nil {
		return err
	}

	for _, action := range detail.Actions {
		if !action.Needs.Form || action.Needs.Opens != "" {
			continue
		}

		var form caseForm
		if err := api.get(ctx, "/cases/"+url.PathEscape(detail.Task.Case), &form); err != nil {
			return err
		}
		printWritableFields(w, form, detail.Task.Stage)
		break
	}
	return nil
}

func answerTaskCommand(o *options) *cobra.Command {
	var input inputFiles
	var opinion, returnTo, mode string

	c := &cobra.Command{
		Use:     "answer <待办编号 TASK> <答复代码 ANSWER>",
		Short:   "办理待办 / Answer a task",
		Long:    answerHelp,
		Example: answerExamples,
		Args:    argumentRange(2, 2),
		RunE: func(c *cobra.Command, args []string) error {
			path, err := taskPath(args[0])
			if err != nil {
				return err
			}

			var answer cases.TaskAction
			form, err := input.read(c.InOrStdin(), &answer)
			if err != nil {
				return err
			}
			if err := setAnswer(&answer, procedure.Answer(args[1])); err != nil {
				return err
			}
			answer.Opinion = cmp.Or(opinion, answer.Opinion)
			answer.ReturnTo = cmp.Or(returnTo, answer.ReturnTo)
			answer.Mode = cmp.Or(procedure.ReturnMode(mode), answer.Mode)

			api, err := o.newClient(c)
			if err != nil {
				return err
			}
			defer api.signOut(c.Context())

			seed := rand.Text()
			uploaded, err := input.uploadFiles(c.Context(), api, seed)
			if err != nil {
				return err
			}
			answer.Files = append(answer.Files, uploaded...)
			if answer.Form, err = input.formWithPapers(c.Context(), api, seed, form); err != nil {
				return err
			}

			result, err := api.answer(c.Context(), path, answer)
			if err != nil {
				return err
			}
			return printValue(c.OutOrStdout(), o.json, result, printAnswered)
		},
	}

	input.addInputFlags(c)
	c.Flags().StringVar(&opinion, "opinion", "", "意见 / your opinion or reason")
	c.Flags().StringVar(&returnTo, "return-to", "", "退回的目标环节 / the stage to which the case returns")
	c.Flags().StringVar(&mode, "mode", "",
		"退回后逐级重审（rerun）或直达本环节（straight） / after a return, rerun the stages between or come straight back")
	return o.addCommonFlags(c)
}

// setAnswer makes action the answer with a code. It refuses a body that names another action or answer.
func setAnswer(action *cases.TaskAction, code procedure.Answer) error {
	if cmp.Or(action.Action, procedure.ActAnswer) != procedure.ActAnswer || cmp.Or(action.Answer, code) != code {
		return errors.New("--body 中的 action 或 answer 与命令不一致\nThe action or answer in --body differs from the command")
	}
	action.Action, action.Answer = procedure.ActAnswer, code
	return nil
}

// answer answers the task at path, and waits for the engine to confirm it. The result stays pending if the engine does
// not.
func (c *client) answer(ctx context.Context, path string, answer cases.TaskAction) (cases.ActionResult, error) {
	var result cases.ActionResult
	err := c.postCommand(ctx, path+"/actions", answer, &result)
	if _, unknown := errors.AsType[transientError](err); unknown {
		return result, fmt.Errorf("%w\n待办可能已办理，请先用 gongzhi case task 查看\n"+
			"The task may have been answered. Check \"gongzhi case task\" first", err)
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
