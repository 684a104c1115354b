package polls

import (
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// This file imports a poll's roll (清册), the list of the owners, households or residents who may vote, from an
// uploaded spreadsheet.

const maxRollBytes = 10 << 20

var rollImport = roll.Import{
	Name:        "清册",
	NotAccepted: "roll.accept",
	NoReason:    "roll.why",
	Unanswered:  "roll.questions",
	BadRows:     "roll.bad_lines",
}

// RollTemplate returns an empty roll file with the columns for owners, households or residents.
func (h *Handlers) RollTemplate(_ context.Context, in *templateInput) (*rest.Stream, error) {
	content, err := ballot.Template(in.Counting, in.Format)
	if err != nil {
		return nil, err
	}
	kind := "text/csv; charset=utf-8"
	if in.Format == "xlsx" {
		kind = rest.XLSX
	}
	return rest.File("清册模板（"+in.Counting.Label()+"）."+in.Format, kind, content), nil
}

// readRoll parses and validates an uploaded roll, and stores nothing. With add, the report also includes the current
// roll's lines. answered is the JSON of the user's answers to the import's questions; the unit's saved answers fill in
// the missing ones.
func (h *Handlers) readRoll(
	ctx context.Context, file huma.FormFile, answered string, add bool, p ballot.Poll,
) (ballot.Report, error) {
	upload, err := rest.TableUpload(file, answered, maxRollBytes)
	if err != nil {
		return ballot.Report{}, err
	}
	if why := spreadsheet.CheckName(upload.Name); why != "" {
		return ballot.Report{}, procedure.Invalidf("file.type", "%s。", why)
	}

	tooLarge := rest.NewProblem(http.StatusRequestEntityTooLarge, "file.too_large",
		"清册文件超过 10 MB。"+spreadsheet.HowToShrink(upload.Name)+"。")
	if err := upload.CheckSize(maxRollBytes, tooLarge); err != nil {
		return ballot.Report{}, err
	}

	answers, err := spreadsheet.WithRemembered(ctx, h.TableAnswers, p.Unit, upload.Answers)
	if err != nil {
		return ballot.Report{}, err
	}
	current, err := ballot.CurrentLines(ctx, h.Store, p.Number)
	if err != nil {
		return ballot.Report{}, err
	}

	secret, err := h.Secret.Of(ctx, p.Number)
	if err != nil {
		return ballot.Report{}, err
	}
	units, err := h.Access.Units(ctx)
	if err != nil {
		return ballot.Report{}, err
	}

	return ballot.ReadRoll(ctx, upload.Name, upload.Content, ballot.Occasion{
		Counting:  p.Options.Counting,
		Answers:   answers,
		Key:       secret.People(p.Number),
		Day:       calendar.DateOf(h.Clock.Now()),
		Current:   current,
		Add:       add,
		Community: record.Tree(units).CommunityName(p.Unit),
	}, ballot.DefaultLimits())
}

// CheckRoll validates a roll file and returns the report. It is a dry run of ImportRoll.
func (h *Handlers) CheckRoll(ctx context.Context, in *rollCheckInput) (*rest.Reply[RollReport], error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	form := in.RawBody.Data()
	file, err := h.readRoll(ctx, form.File, form.Answers, form.Add, m.poll)
	if err != nil {
		return nil, err
	}
	if err := file.OfferCorrections(); err != nil {
		return nil, err
	}

	r := RollReport{Summary: file.Summary, Rows: file.Rows, Good: len(file.Lines) - file.Kept, Kept: file.Kept}
	if len(file.Lines) > 0 {
		count, err := ballot.CountVoters(file.Lines, m.poll.Options) // as the freezing of the roll will
		if err != nil {
			return nil, err
		}
		r.Voters = count.Voters
		r.Total = count.Total
		r.Fingerprint = ballot.Fingerprint(file.Lines)
		r.Subtotals = ballot.Subtotals(file.Lines, m.poll.Options)
		r.Excluded = roll.TruncateList(count.Excluded)
		m.poll.Exposure = count.Exposure
		r.Reveals, r.Risk = m.poll.Reveals(), m.poll.Risk()

		if r.RestartReason, err = h.explainRestart(ctx, m, file.Lines); err != nil {
			return nil, err
		}
		r.RestartsDisplay = r.RestartReason != ""
	}

	return rest.Answer(r), nil
}

// ImportRoll stores a new version of the roll and the reusable answers to the import's questions, and signals the
// workflow. It refuses a frozen roll, a report of CheckRoll that the user has not accepted, open questions, and bad
// rows that the user has not chosen to skip.
func (h *Handlers) ImportRoll(ctx context.Context, in *rollImportInput) (*rest.Reply[ballot.RollVersion], error) {
	loaded, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	form := in.RawBody.Data()
	if err := rollImport.CheckAccepted(form.Accept); err != nil {
		return nil, err
	}

	if loaded.poll.Frozen || loaded.poll.State != ballot.Preparing {
		return nil, procedure.Errorf(
			procedure.Conflict,
			ballot.CodeRoll,
			"清册已确定，不得修改。"+ballot.WhoVotesAfterSale+
				"清册差错影响表决的，须重新发起：表决公告发布前请撤销办件，发布后请联系运行监控人员终止。",
		)
	}

	why, err := h.checkRollReason(ctx, in.Number, form.Why)
	if err != nil {
		return nil, err
	}
	file, err := h.readRoll(ctx, form.File, form.Answers, form.Add, loaded.poll)
	if err != nil {
		return nil, err
	}
	if err := rollImport.CheckReport(file.Questions, file.BadRows, form.SkipBad); err != nil {
		return nil, err
	}
	if len(file.Lines) == file.Kept {
		return nil, procedure.Invalidf("roll.empty", "文件中无有效数据行，未导入。")
	}

	err = h.TableAnswers.SaveTableAnswers(ctx, loaded.poll.Unit, file.Remembered(), loaded.actor.Title(), h.Clock.Now())
	if err != nil {
		return nil, err
	}

	next := 0
	if file.Kept > 0 {
		next = loaded.poll.Roll + 1
	}
	v, err := h.storeRoll(ctx, loaded, file.Lines, next, why)
	return rest.Answer(v), err
}

// storeRoll stores lines as the given version of a poll's roll or, if that is 0, as the next one. It signals the
// workflow if they must be displayed.
func (h *Handlers) storeRoll(
	ctx context.Context, loaded loadedPoll, lines []ballot.Line, version int, why string,
) (ballot.RollVersion, error) {
	number := loaded.poll.Number
	count, err := ballot.CountVoters(lines, loaded.poll.Options)
	if err != nil {
		return ballot.RollVersion{}, err
	}

	shown, err := h.rollDisplayStart(ctx, number)
	if err != nil {
		return ballot.RollVersion{}, err
	}
	isSmall, err := h.isSmallChange(ctx, loaded, shown, lines)
	if err != nil {
		return ballot.RollVersion{}, err
	}

	v, err := h.Store.AddRoll(ctx, number, lines, ballot.RollVersion{
		Version:     version,
		Fingerprint: ballot.Fingerprint(lines),
		Lines:       len(lines),
		Voters:      count.Voters,
		Total:       count.Total,
		Excluded:    len(count.Excluded),
		Why:         why,
		By:          loaded.actor.Title(),
		At:          h.Clock.Now(),
		Exposure:    count.Exposure,

		IsSmallChange: isSmall,
	})
	if err == nil && v.Version > loaded.poll.Roll && !isSmall {
		h.signalRoll(ctx, number)
		err = h.notifyOfNewDisplay(ctx, loaded, v.Version, shown)
	}
	return v, err
}

// checkRollReason returns the reason to store with a new version of the roll. It refuses an empty why if an
// earlier version exists.
func (h *Handlers) checkRollReason(ctx context.Context, number, why string) (string, error) {
	why = strings.TrimSpace(why)
	if err := rest.OneLine("why", why); err != nil {
		return "", err
	}
	versions, err := h.Store.RollVersions(ctx, number)
	if err != nil {
		return "", err
	}
	current := 0
	if len(versions) > 0 {
		current = versions[0].Version
	}
	return rollImport.Reason(why, current)
}

// Roll returns the versions of a vote's roll and the objections to it.
func (h *Handlers) Roll(ctx context.Context, in *PollPath) (*rest.Reply[RollView], error) {
	m, err := h.loadPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	var v RollView
	if v.Versions, err = h.Store.RollVersions(ctx, in.Number); err != nil {
		return nil, err
	}
	v.Objections, err = h.loadObjections(ctx, m, "roll")
	return rest.Answer(v), err
}

// RollLines returns a page of a roll, and records the access to personal data in the audit log.
func (h *Handlers) RollLines(ctx context.Context, in *rollLinesInput) (*rest.Reply[record.Page[ballot.Line]], error) {
	m, err := h.loadForRollAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	lines, err := h.Store.RollLines(ctx, in.Number, in.Version, in.After, in.Limit+1)
	if err != nil {
		return nil, err
	}
	if err := h.Readings.Read(ctx, m.kase); err != nil {
		return nil, err
	}

	for _, l := range lines {
		for i := range l.Owners {
			l.Owners[i].Person = "" // only for counting; it must not identify anybody to the client
		}
	}

	return rest.Answer(cutPage(lines, in.Limit, func(l ballot.Line) string { return l.Code })), nil
}

// cutPage returns the first limit items as a page. If items has more, the key of the page's last item
// is the next cursor.
func cutPage[T any](items []T, limit int, key func(T) string) record.Page[T] {
	if len(items) <= limit {
		return record.Page[T]{Items: items}
	}
	items = items[:limit]
	return record.Page[T]{Items: items, Next: key(items[limit-1])}
}

// loadObjections returns a poll's objections about "roll" or "result". For a caller who may not read the roll it
// removes who made them and, of objections to the result, the texts, unless the caller has to rule on them. A clerk
// reads only those to the roll whole.
func (h *Handlers) loadObjections(ctx context.Context, m loadedPoll, about string) ([]ballot.Objection, error) {
	list, err := h.readObjections(ctx, m.poll.Number, about)
	if err != nil || m.readsObjections(about) {
		return list, err
	}
	if isRuling, err := h.rulesAsStreetHead(ctx, m); err != nil || (isRuling && about == "result") {
		return list, err
	}

	list = slices.Clone(list)
	for i := range list {
		o := &list[i]
		o.Who = ""
		if about == "result" { // the text and the answer often name a home and its choice
			o.Line, o.Text = "", withheldText
			if o.Answer != "" {
				o.Answer = withheldText
			}
		}
	}

	return list, nil
}

// readsObjections reports whether the caller may read the objections about "roll" or "result" whole. A clerk reads none
// to the result: its text or its answer may name a counted choice, and a denial names a voter of the spot check.
func (m loadedPoll) readsObjections(about string) bool {
	return m.readsChoices() || (m.isClerk && about == "roll")
}

const withheldText = "（可能含有个人表决意见，不予显示）"

// Objections lists the objections to a vote's roll, its result, or both.
func (h *Handlers) Objections(
	ctx context.Context, in *objectionsInput,
) (*rest.Reply[record.Page[ballot.Objection]], error) {
	m, err := h.loadPoll(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	about := []string{"roll", "result"}
	if in.About != "" {
		about = []string{in.About}
	}

	var all []ballot.Objection
	for _, a := range about {
		list, err := h.loadObjections(ctx, m, a)
		if err != nil {
			return nil, err
		}
		all = append(all, list...)
	}
	if err := h.addObjectionCodes(ctx, m, all); err != nil {
		return nil, err
	}

	return rest.Answer(record.Page[ballot.Objection]{Items: all}), nil
}

// Object records an objection to the roll or the result that was made at the counter or in writing. Staff enter it,
// as residents have no account.
func (h *Handlers) Object(
	ctx context.Context, in *rest.CaseBody[ObjectionInput],
) (*rest.Reply[ballot.Objection], error) {
	m, err := h.loadToObject(ctx, in.Number, in.Body.About)
	if err != nil {
		return nil, err
	}

	o, err := h.Store.AddObjection(ctx, in.Number, ballot.Objection{
		ID:    rand.Text(),
		About: in.Body.About,
		Who:   in.Body.Who,
		Line:  in.Body.Line,
		Text:  in.Body.Text,
		At:    h.Clock.Now(),
	})
	if err != nil {
		return nil, err
	}

	h.notifyOfObjection(ctx, m, o)

	// The caller passes the code on to the objector, even if she may not read the objection afterwards.
	secret, err := h.Secret.Of(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	o.Code = secret.ObjectionCode(in.Number, o.ID)
	return rest.Answer(o), nil
}

// AnswerObjection records the organiser's answer to an objection, or a clerk's answer to one about the roll.
func (h *Handlers) AnswerObjection(ctx context.Context, in *answerObjectionInput) (*rest.Done, error) {
	m, err := h.loadForClericalWork(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if err := h.checkMayAnswer(ctx, m, in.ID); err != nil {
		return nil, err
	}

	now := h.Clock.Now()
	return &rest.Done{}, h.Store.AnswerObjection(ctx, in.Number, ballot.Objection{
		ID:       in.ID,
		Answer:   in.Body.Answer,
		Upheld:   in.Body.Upheld,
		Answered: &now,
		By:       m.actor.Title(),
	})
}
