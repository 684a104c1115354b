package polls

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/voting"
)

// markNotices implements cases.Extension.MarkNotices. A small change of a roll gets no notice of its own, so the notice
// on display states the newest version above its text.
func (h *Handlers) markNotices(ctx context.Context, number string, b *hook.NoticeBoard) error {
	shown := b.Find(polls.NoticeRoll)
	if p, _ := h.Cases.Procedure(b.Pinned.Kind); p.Board != voting.Polls || len(shown) == 0 {
		return nil
	}
	versions, err := h.Store.RollVersions(ctx, number)
	if err != nil || len(versions) < 2 {
		return err
	}

	notice, newest := shown[len(shown)-1], versions[0]
	// The times cannot tell which of two close events came first, and the notices of early steps have no fingerprint.
	if !newest.At.Before(notice.Typed) && !strings.Contains(notice.Text, newest.Fingerprint) {
		b.Mark(notice.Notice, hook.Overtaking{
			State: hook.NoticeAmended,
			Why: fmt.Sprintf("清册已更正为第 %d 版，共 %d 张表决票，清册核对码为 %s，名单见本次表决的公示页",
				newest.Version, newest.Voters, newest.Fingerprint),
			By: b.Latest(notice, polls.NoticeFrozen),
		})
	}
	return nil
}
