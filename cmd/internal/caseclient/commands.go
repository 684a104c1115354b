// Package caseclient is `gongzhi case`: it starts and follows cases and answers tasks through the API of a running
// server, as a person or with the token of a service account. It reads neither the settings nor the database.
package caseclient

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/text/width"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/record"
)

type options struct {
	server, tokenFile, login string
	allowHTTP, json          bool

	getenv func(string) string
	ask    func(ctx context.Context, prompt string) (string, error) // reads a secret from the user
	pause  time.Duration
}

// Command returns the command `gongzhi case`, whose subcommands start and follow cases and answer tasks
// through a server's API.
func Command(getenv func(string) string) *cobra.Command {
	return newCaseCommand(&options{getenv: getenv, ask: askOnTerminal, pause: time.Second})
}

func newCaseCommand(o *options) *cobra.Command {
	c := &cobra.Command{
		Use:     "case",
		Short:   "发起、查看办件，办理待办 / Start and follow cases, and answer tasks",
		Long:    caseHelp,
		Example: caseExamples,
	}
	c.AddCommand(startCaseCommand(o), listCasesCommand(o), showCaseCommand(o), watchCaseOrFeedCommand(o))
	c.AddCommand(listTasksCommand(o), showTaskCommand(o), answerTaskCommand(o))
	return c
}

func (o *options) addCommonFlags(c *cobra.Command) *cobra.Command {
	c.Flags().StringVar(&o.server, "server", "", "服务器地址，可包含子路径；默认取自 "+serverVariable+" / the server's address")
	c.Flags().StringVar(&o.login, "login", "", "以指定登录名登录，不使用令牌 / sign in as this person, and use no token")
	c.Flags().StringVar(&o.tokenFile, "token-file", "", "令牌文件；默认取自 "+tokenVariable+" / a file with the token")
	c.Flags().BoolVar(&o.allowHTTP, "allow-http", false,
		"允许以明文向其他主机发送令牌或密码 / allow http:// to another machine")
	c.Flags().BoolVar(&o.json, "json", false, "输出 JSON / print JSON")
	return c
}

// newClient returns a client that has a token or, with --login, has signed in. The caller must call signOut.
func (o *options) newClient(c *cobra.Command) (*client, error) {
	if o.login != "" && o.tokenFile != "" {
		return nil, errors.New("--login 和 --token-file 不得同时使用\nGive either --login or --token-file")
	}

	base, err := apiBase(cmp.Or(o.server, o.getenv(serverVariable)), o.allowHTTP)
	if err != nil {
		return nil, err
	}

	proxy := outbound.Proxy{URL: o.getenv("GONGZHI_PROXY"), Except: o.getenv("GONGZHI_NO_PROXY")}
	if err := proxy.Check(); err != nil {
		return nil, err
	}

	web := &http.Client{
		Timeout:       requestTimeout,
		Transport:     proxy.Transport(),
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	api := &client{base: base, http: web, warn: c.ErrOrStderr(), pause: o.pause}
	if o.login != "" {
		return api, o.signIn(c.Context(), api)
	}

	api.reread = func() (string, error) { return readToken(o.tokenFile, o.getenv) }
	api.token, err = api.reread()
	return api, err
}

// argumentRange returns a validator that accepts from least to most arguments.
func argumentRange(least, most int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if len(args) < least || len(args) > most {
			return errors.New("用法：" + c.UseLine())
		}
		return nil
	}
}

// casePath returns the API path for a case number as a user typed it, also in full-width. It refuses one that is
// empty or has a slash.
func casePath(typed string) (string, error) {
	number := strings.TrimSpace(width.Fold.String(typed))
	if strings.Trim(number, ".") == "" || strings.Contains(number, "/") {
		return "", errors.New("请指定办件编号，如 XW-BS-2026-001")
	}
	return "/cases/" + url.PathEscape(number), nil
}

const maxPage = 200

// getRows reads the pages of a list up to limit rows, or all if limit is 0. more reports whether rows are left.
func (c *client) getRows(
	ctx context.Context, path string, query url.Values, limit int,
) (rows []json.RawMessage, more bool, _ error) {
	rows = []json.RawMessage{}
	for {
		size := maxPage
		if limit > 0 {
			size = min(size, limit-len(rows))
		}
		query.Set("limit", strconv.Itoa(size))

		var page record.Page[json.RawMessage]
		if err := c.get(ctx, path+"?"+query.Encode(), &page); err != nil {
			return nil, false, err
		}
		rows = append(rows, page.Items...)

		more = page.Next != "" && len(page.Items) > 0
		if !more || (limit > 0 && len(rows) >= limit) {
			return rows, more, nil
		}
		query.Set("after", page.Next)
	}
}

func listCasesCommand(options *options) *cobra.Command {
	var kind, text string
	var open, closed bool
	var limit int

	c := &cobra.Command{
		Use:   "list",
		Short: "列出有权查看的办件，按发起时间倒序排列 / List the cases that you may see, newest first",
		Long:  listHelp,
		Args:  argumentRange(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			if (open && closed) || limit < 0 {
				return errors.New("--open 和 --closed 不得同时使用，--limit 不得为负数")
			}

			api, err := options.newClient(c)
			if err != nil {
				return err
			}
			defer api.signOut(c.Context())

			query := url.Values{"sort": {"started"}}
			for name, value := range map[string]string{"kind": kind, "text": text} {
				if value != "" {
					query.Set(name, value)
				}
			}

			if open || closed {
				query.Set("open", strconv.FormatBool(open))
			}

			rows, more, err := api.getRows(c.Context(), "/cases", query, limit)
			if err != nil {
				return err
			}
			if more {
				fmt.Fprintf(c.ErrOrStderr(), "注意：只列出了最近的 %d 件；要全部的，加 --limit 0\n", limit)
			}

			return printValue(c.OutOrStdout(), options.json, rows, printCases)
		},
	}

	c.Flags().StringVar(&kind, "kind", "", "按事项筛选，如 xw-report / only this kind")
	c.Flags().StringVar(&text, "text", "", "在编号、对方编号、标题和申请表中查找 / search for these words")
	c.Flags().BoolVar(&open, "open", false, "仅列出在办件 / only open cases")
	c.Flags().BoolVar(&closed, "closed", false, "仅列出已结束的办件 / only closed cases")
	c.Flags().IntVar(&limit, "limit", 50, "最多列出的件数；0 表示全部 / at most so many; 0 lists all")
	return options.addCommonFlags(c)
}

func showCaseCommand(o *options) *cobra.Command {
	return o.addCommonFlags(&cobra.Command{
		Use:   "show <办件编号 CASE>",
		Short: "查看办件的进展、答复和结果 / Show a case's state, open tasks and result",
		Long:  showHelp,
		Args:  argumentRange(1, 1),
		RunE: func(c *cobra.Command, args []string) error {
			path, err := casePath(args[0])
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
			return printValue(c.OutOrStdout(), o.json, raw, printCase)
		},
	})
}

// caseDetail is what the commands print of a case.
type caseDetail struct {
	Case     record.Case
	Sentence struct{ Text string }
	Tasks    []record.Task
	Replies  []cases.Reply
}
