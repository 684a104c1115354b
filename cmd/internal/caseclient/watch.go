package caseclient

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/internal/cases"
	"gongzhi/internal/events"
	"gongzhi/internal/platform/durable"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
)

// This file has the command `gongzhi case watch`. It polls the server and prints the events of one case until that ends
// or, without a case number, the new events of all cases.

func watchCaseOrFeedCommand(o *options) *cobra.Command {
	var after, cursorFile string
	var every, timeout time.Duration
	c := &cobra.Command{
		Use:   "watch [办件编号 CASE]",
		Short: "跟踪办件直至结束；未指定编号时持续列出新事件 / Follow a case until it ends, or all new events",
		Long:  watchHelp,
		Args:  argumentRange(0, 1),
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 1 && (after != "" || cursorFile != "") {
				return errors.New("--after 和 --cursor-file 仅在未指定办件编号时可用\n" +
					"Give --after or --cursor-file only without a CASE. A case is always printed from its first event")
			}
			if every <= 0 || timeout < 0 {
				return errors.New("--every 和 --timeout 须为时长，如 5s、2h\n--every must be above 0, and --timeout at least 0")
			}

			api, err := o.newClient(c)
			if err != nil {
				return err
			}
			defer api.signOut(c.Context())
			api.unattended = true

			ctx := c.Context()
			if timeout > 0 {
				var cancel context.CancelFunc
				ctx, cancel = context.WithTimeout(ctx, timeout)
				defer cancel()
			}

			w := watcher{api: api, out: c.OutOrStdout(), json: o.json, every: every}
			if len(args) == 1 {
				if err = w.followCase(ctx, args[0]); err != nil && ctx.Err() != nil {
					return errors.New("已停止等待，办件尚未结束\nStopped waiting. The case has not ended yet")
				}
				return err
			}

			err = w.followFeed(ctx, after, cursorFile)
			if ctx.Err() != nil && api.retriesForever {
				return nil
			} else if ctx.Err() != nil {
				return errors.New("已停止等待，尚未连接到服务器\nStopped waiting. The server has not answered yet")
			}

			return err
		},
	}

	c.Flags().StringVar(&after, "after", "",
		"从指定位置之后读取；0 表示从头读取；默认从当前位置开始 / start after this position; 0 is the start")
	c.Flags().StringVar(&cursorFile, "cursor-file", "",
		"保存读取位置的文件，供下次继续读取；其中的位置优先于 --after / keep the position in this file")
	c.Flags().DurationVar(&every, "every", 2*time.Second, "轮询间隔 / the time between polls")
	c.Flags().DurationVar(&timeout, "timeout", 0, "最长等待时间，如 30m；0 表示不限 / stop after this time")
	return o.addCommonFlags(c)
}

type watcher struct {
	api   *client
	out   io.Writer
	json  bool
	every time.Duration
}

const eventsPage = 500

// followCase prints all events of a case until it ends, then a summary unless w.json. After one success,
// w.api retries forever.
func (w watcher) followCase(ctx context.Context, number string) error {
	path, err := casePath(number)
	if err != nil {
		return err
	}

	for seq, ended := int64(0), false; !ended; {
		var page []json.RawMessage
		err := w.api.get(ctx, fmt.Sprintf("%s/events?after_seq=%d&limit=%d", path, seq, eventsPage), &page)
		if err != nil {
			return err
		}

		w.api.retriesForever = true
		for _, raw := range page {
			var e cases.EventView
			if err := errors.Join(json.Unmarshal(raw, &e), printValue(w.out, w.json, raw, printEvent)); err != nil {
				return err
			}
			seq, ended = e.Seq, ended || e.Type == procedure.CaseClosed
		}

		if !ended && len(page) < eventsPage {
			if err := retry.Sleep(ctx, w.every); err != nil {
				return err
			}
		}
	}

	if w.json {
		return nil
	}
	var d caseDetail
	if err := w.api.get(ctx, path, &d); err != nil {
		return err
	}

	fmt.Fprintln(w.out)
	printCase(w.out, d)
	return nil
}

// followFeed prints the events of all cases until ctx ends. It starts at the position in cursorFile, else at
// after, else now. It saves the position in cursorFile only after printing, so that a restart repeats events
// rather than skips them.
func (w watcher) followFeed(ctx context.Context, after, cursorFile string) error {
	saved := ""
	if cursorFile != "" {
		content, err := os.ReadFile(cursorFile)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("无法读取位置记录文件：%w", err)
		}
		if saved = strings.TrimSpace(string(content)); strings.Trim(saved, "0123456789") != "" {
			return fmt.Errorf("%s 不是本命令生成的位置记录文件，请更换文件", cursorFile)
		}
	}
	for after = cmp.Or(saved, after, "now"); ; {
		var page struct {
			Items []json.RawMessage
			Next  string
			More  bool
		}
		if err := w.api.get(ctx, "/events?after="+url.QueryEscape(after), &page); err != nil {
			return err
		}

		w.api.retriesForever = true
		for _, raw := range page.Items {
			if err := printValue(w.out, w.json, raw, printFeedEvent); err != nil {
				return err
			}
		}

		after = page.Next
		if cursorFile != "" && after != saved {
			// an empty file would mean "from now on"
			if err := durable.WriteFile(cursorFile, []byte(after+"\n"), 0o666); err != nil {
				return fmt.Errorf("无法保存读取位置：%w", err)
			}
			saved = after
		}

		if !page.More {
			if err := retry.Sleep(ctx, w.every); err != nil {
				return err
			}
		}
	}
}

func printEvent(w io.Writer, e cases.EventView) {
	fmt.Fprintln(w, formatChinaTime(e.At)+"  "+sanitize(strings.TrimSpace(e.Text+" "+e.Note)))
}

func printFeedEvent(w io.Writer, e events.FeedEvent) {
	words := []string{formatChinaTime(e.Timestamp)}
	for _, more := range []string{
		e.Data.Case,
		events.Title(e.Type),
		e.Data.Stage,
		string(e.Data.Answer),
		string(e.Data.State),
		e.Data.Reference,
	} {
		if more != "" {
			words = append(words, more)
		}
	}

	if e.Data.KeptUntil != nil {
		words = append(words,
			formatChinaTime(*e.Data.KeptUntil)+" 以后、这一条以前的事件都已不在了，请重新核对有关的办件")
	}
	fmt.Fprintln(w, sanitize(strings.Join(words, "  ")))
}
