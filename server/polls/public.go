package polls

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"

	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

const (
	shownCheckpoints = 20
	maxExports       = 2 // written at the same time: each reads the whole poll
)

var resultTitles = map[ballot.PollState]string{
	ballot.Counted: "初步统计结果",
	ballot.Final:   "结果",
	ballot.Void:    "原计票结果（无效）",
}

// Public returns the public view of a vote.
func (h *Handlers) Public(ctx context.Context, in *PollPath) (*rest.Reply[PublicPoll], error) {
	return rest.ReplyOf(h.loadPublicView(ctx, in.Number))
}

// loadPublicView returns the public data of a vote: its terms, its roll's fingerprint, its checkpoints and its result.
func (h *Handlers) loadPublicView(ctx context.Context, number string) (PublicPoll, error) {
	published, err := h.loadPublishedPoll(ctx, number)
	if err != nil {
		return PublicPoll{}, err
	}
	poll := published.Poll

	publicPoll := PublicPoll{
		OutcomeView: published.view,
		LegalKind:   poll.LegalKind,
		State:       poll.State,
		Extended:    poll.Extended,
		Hidden:      poll.Hidden,
		Proxies:     poll.Proxies,
		Rule:        poll.Rule,
		Frozen:      poll.Frozen,
		Result:      poll.PublicResult(),
		Now:         h.Clock.Now(),
		counting:    poll.Options.Counting,
		platform:    identity.MaskCards(poll.Platform),
		Listed:      hasBallotList(poll),
	}
	if publicPoll.PollHead, err = h.buildPollHead(ctx, poll); err != nil {
		return publicPoll, err
	}

	if publicPoll.NoticeFacts, err = h.loadNoticeFacts(ctx, poll); err != nil {
		return publicPoll, err
	}
	versions, err := h.Store.RollVersions(ctx, number)
	if err != nil {
		return publicPoll, err
	}

	if len(versions) > 0 {
		roll := versions[0]
		roll.By, roll.Why = "", "" // these name an official, and often a household
		publicPoll.Roll = &roll
	}

	if publicPoll.Checkpoints, err = h.Store.LastCheckpoints(ctx, number, shownCheckpoints); err != nil {
		return publicPoll, err
	}
	if publicPoll.Gaps, err = h.loadGaps(ctx, poll); err != nil {
		return publicPoll, err
	}

	for i := range publicPoll.Gaps {
		publicPoll.Gaps[i].By = ""
		publicPoll.Gaps[i].Reason = identity.MaskCards(publicPoll.Gaps[i].Reason)
	}
	if publicPoll.Verifier, err = ballot.VerifierOf(ctx, h.Secret, number); err != nil {
		return publicPoll, err
	}

	if r := publicPoll.Result; r != nil {
		publicPoll.Headline = publicPoll.Outcome.Qualify(r.Headline())
		publicPoll.ResultTitle = resultTitles[poll.State]
		if !poll.IsCountVoid() {
			publicPoll.Bars = publicBars(*r)
		}
	}

	if c := poll.Imported; c != nil && poll.Result != nil {
		publicPoll.Certified = &PublicCertified{
			Platform: identity.MaskCards(c.Platform),
			Document: identity.MaskCards(c.Document),
			Totals:   c.Totals,
		}
	}

	if isExportable(poll) {
		publicPoll.Export = rest.Path(ctx, urlpath.API+"/public/polls/"+url.PathEscape(number)+"/export")
	}
	return publicPoll, nil
}

// isExportable reports whether a vote has ballots to export: it is counted, and was not held on an official platform.
func isExportable(p ballot.Poll) bool {
	return (p.State == ballot.Counted || p.State == ballot.Final || p.IsCountVoid()) && p.Imported == nil
}

// Receipt returns the inclusion proof of the ballot with a tracker.
func (h *Handlers) Receipt(ctx context.Context, in *receiptPath) (*rest.Reply[ballot.Proof], error) {
	if _, err := h.Store.Poll(ctx, in.Number); err != nil {
		return nil, err
	}
	return rest.ReplyOf(h.Checkpointer.Proof(ctx, in.Number, ballot.NormalizeTracker(in.Tracker)))
}

// Export streams the public data for an independent recount.
func (h *Handlers) Export(ctx context.Context, in *PollPath) (*rest.Stream, error) {
	p, err := h.loadPublishedPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	return h.streamExport(ctx, p.Poll, in.Number+".ndjson", ballot.Export)
}

// streamExport streams write's output as a download called name. It refuses unless isExportable(p), and with 429 if
// all slots are busy.
func (h *Handlers) streamExport(ctx context.Context, p ballot.Poll, name string,
	write func(context.Context, io.Writer, ballot.Reader, ballot.Secret, string) error,
) (*rest.Stream, error) {
	if !isExportable(p) {
		return nil, procedure.Errorf(procedure.Conflict, ballot.CodeNotOpen,
			"表决结束并完成计票后，方可下载表决数据；公开的数据须经监票人核对。")
	}

	secret, err := h.Secret.Of(ctx, p.Number)
	if err != nil {
		return nil, err
	}
	select {
	case h.exports <- struct{}{}:
	default:
		return nil, rest.NewProblem(http.StatusTooManyRequests, "export.busy", "当前下载人数较多，请稍后重试。").RetryIn(30)
	}

	return &rest.Stream{
		Body: func(hc huma.Context) {
			defer func() { <-h.exports }()
			out := &exportWriter{hc: hc, name: name}
			err := write(ctx, out, h.Store, secret, p.Number)
			switch {
			case err != nil && !out.begun:
				rest.Explain(ctx, h.Logger, err).Write(humagin.Unwrap(hc).Writer)
			case err != nil:
				h.Logger.WarnContext(ctx, "export broke off", "poll", p.Number, "error", err)
				panic(http.ErrAbortHandler) // half an export must not look like a whole one
			}
		},
	}, nil
}

// exportWriter sends the response headers on the first write, so that an earlier error can still be
// sent as the response.
type exportWriter struct {
	hc    huma.Context
	name  string
	begun bool
}

func (w *exportWriter) Write(b []byte) (int, error) {
	if !w.begun {
		w.begun = true
		w.hc.SetHeader("Content-Type", "application/x-ndjson")
		w.hc.SetHeader("Content-Disposition", rest.Disposition(w.name))
		w.hc.SetStatus(http.StatusOK)
	}
	return w.hc.BodyWriter().Write(b)
}
