package definitions

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/server/rest"
)

// Rehearser simulates one path through a definition in a district, starting at a given time (预演).
type Rehearser interface {
	Rehearse(
		ctx context.Context, district string, d *flow.Definition, way flow.Way, from time.Time,
	) ([]schedule.DiaryLine, error)
}

// ProofRequest is a draft definition to validate, and the path through it to simulate.
type ProofRequest struct {
	Definition flow.Definition `json:"definition"`
	Way        int             `json:"way,omitempty" minimum:"0" doc:"the position of the way to simulate among the ways; one beyond them is the first"`
	From       calendar.Date   `json:"from,omitzero" doc:"the day on which it is filed; absent: now"`
	Picture    bool            `json:"picture,omitempty" doc:"whether to answer at once with the picture alone, and check nothing"`
}

// DefinitionProof is the result of validating and simulating a definition.
type DefinitionProof struct {
	Flaws    []flow.Flaw          `json:"flaws" doc:"the flaws of the definition; with none, it can be published"`
	Warnings []flow.Flaw          `json:"warnings" doc:"the warnings about what is probably not meant; they do not keep the definition from being published"`
	Words    []flow.Wording       `json:"words" doc:"the order of the definition's steps, in words"`
	Picture  *flow.Picture        `json:"picture,omitempty" doc:"the picture of the order of the steps, on request; absent if it is far too long, or two lines have one name"`
	Changes  []flow.Difference    `json:"changes" doc:"the differences from the version in force, or else from the definition's template"`
	Ways     []string             `json:"ways" doc:"a few ways through the definition that together pass every answer; none while it has flaws of its own"`
	Way      int                  `json:"way"`
	Diary    []schedule.DiaryLine `json:"diary" doc:"the simulated course of the chosen way"`
	Starts   []flow.Occurrence    `json:"starts,omitempty" doc:"the next dates of its schedule"`
}

// Revision is the revision of a definition that the client read (optimistic locking).
type Revision struct {
	Revision int64 `json:"revision"`
}

// DefinitionReview is the second person's approval or rejection of a draft.
type DefinitionReview struct {
	Revision int64  `json:"revision"`
	Agree    bool   `json:"agree"`
	Reason   string `json:"reason,omitempty" maxLength:"500" text:"lines" doc:"the second person's reason; needed to decline"`
}

// Retirement is a request to close a procedure to new filings, or to reopen it.
type Retirement struct {
	Revision int64 `json:"revision"`
	Retired  bool  `json:"retired"`
}

// checkAndSimulateDraft validates the definition in the request and simulates one of its paths. It never writes.
func (s *Service) checkAndSimulateDraft(
	ctx context.Context, in *rest.KindBody[ProofRequest],
) (*rest.Reply[DefinitionProof], error) {
	d, err := s.loadDefinition(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	if d.text, err = d.normalizeDraft(&in.Body.Definition); err != nil {
		return nil, err
	}
	if d.text, err = s.withPostTitles(ctx, d); err != nil {
		return nil, err
	}
	if in.Body.Picture {
		return rest.Answer(DefinitionProof{Picture: d.text.Picture()}), nil
	}

	found, err := s.collectFindings(ctx, d)
	if err != nil {
		return nil, err
	}
	ways := found.paths

	out := DefinitionProof{
		Flaws:    found.flaws,
		Warnings: found.warnings,
		Words:    d.text.Words(),
		Changes:  s.diffDefinitions(d.inForce, d.text),
	}
	if out.Starts, err = s.nextStarts(ctx, d.text); err != nil {
		return nil, err
	}
	if len(ways) == 0 {
		return rest.Answer(out), nil
	}

	out.Ways = found.descriptions
	if in.Body.Way < len(ways) {
		out.Way = in.Body.Way
	}
	from := s.Clock.Now().Truncate(time.Minute)
	if !in.Body.From.IsZero() {
		from = in.Body.From.Start().Add(9 * time.Hour)
	}

	out.Diary, err = s.Rehearser.Rehearse(ctx, d.District, d.text, ways[out.Way], from)
	if no := procedure.AsError(err); no != nil {
		out.Flaws, err = append(out.Flaws, flow.Flaw{Code: no.Code, Message: no.Message}), nil
	}
	return rest.Answer(out), err
}

// findings are the results of checking a definition in its district.
type findings struct {
	flaws, warnings []flow.Flaw
	paths           []flow.Way
	descriptions    []string // the paths in words
	rehearsalKey    string   // what their rehearsal depends on: the text, and which posts anybody holds
}

// collectFindings checks a definition by itself and, if that finds no flaw, against its district's staff, connections
// and other procedures.
func (s *Service) collectFindings(ctx context.Context, d loadedDefinition) (findings, error) {
	proof, err := s.checks.check(ctx, d.text)
	if err != nil {
		return findings{}, err
	}
	if len(proof.flaws) > 0 {
		return findings{flaws: proof.flaws}, nil
	}

	source := d.text
	d.text = source.Expand()
	roster, err := s.loadRoster(ctx, d.District)
	if err != nil {
		return findings{}, err
	}

	roster = roster.Within(d.text.Procedure())
	found := findings{paths: proof.paths, descriptions: proof.descriptions}
	if found.flaws, found.warnings, err = s.staffFindings(ctx, d, roster); err != nil {
		return findings{}, err
	}

	if len(found.flaws) > 0 {
		found.paths = nil // they cannot be rehearsed without staff
	}
	registered, err := s.connections(ctx, d.District)
	if err != nil {
		return findings{}, err
	}

	found.flaws = append(found.flaws, checker.CheckConnections(d.text, registered)...)
	found.flaws = append(found.flaws, proof.unlawful...)
	held := slicex.Index(roster.Posts(), func(post record.Post) (procedure.Role, bool) { return post.Role, true })

	found.rehearsalKey = fmt.Sprint(proof.digest, slices.Sorted(maps.Keys(held)))
	for _, p := range s.Cases.Catalog() {
		// two streets may each have a 请假
		isApart := p.Street != "" && d.text.Street != nil && p.Street != d.text.StreetCode()
		switch {
		case p.Kind == d.Kind || !p.IsOfferedIn(d.District):
		case p.Name == d.text.Name && !isApart:
			found.flaws = append(found.flaws, flow.Flaw{
				Code:    "name.taken",
				Message: fmt.Sprintf("已存在名为「%s」的事项，请更换名称", p.Name),
			})
		case p.Prefix == d.text.Prefix:
			advice := fmt.Sprintf("编号前缀 %s 已被本区的「%s」使用，请更换，如 %s",
				p.Prefix, p.Name, s.findFreePrefix(d.District, p.Prefix))
			found.flaws = append(found.flaws, flow.Flaw{Code: "name.taken", Message: advice})
		}
	}

	found.warnings = checker.WithoutWarningsOfTemplate(source, found.warnings)
	flaws, warnings, err := s.checkLinkedProcedures(ctx, d, roster.Posts())
	found.flaws = source.LocateInSource(append(found.flaws, flaws...))
	found.warnings = source.LocateInSource(slices.Concat(proof.doubts, found.warnings, warnings))
	return found, err
}

func (s *Service) loadRoster(ctx context.Context, district string) (*vacancy.Roster, error) {
	units := access.From(ctx).Units()
	return vacancy.Load(ctx, s.Reader, units, district, s.Clock.Today())
}

// rehearseDraft starts or joins the background rehearsal of a draft's paths, waits up to the duration within, and
// returns the progress. It refuses if there is no draft, if the draft has a flaw, or if a path cannot be simulated.
func (s *Service) rehearseDraft(
	ctx context.Context, d loadedDefinition, within time.Duration,
) (RehearsalProgress, error) {
	if d.Draft == nil {
		return RehearsalProgress{}, procedure.Conflictf("definition.unchanged", "暂无待发布的修改。")
	}

	found, err := s.collectFindings(ctx, d)
	if err != nil {
		return RehearsalProgress{}, err
	}
	if flaws := found.flaws; len(flaws) > 0 {
		return RehearsalProgress{}, procedure.Invalidf("definition.flawed", "尚有 %d 处问题，无法发布。%s",
			len(flaws), procedure.FullStop(flaws[0].Message))
	}

	if deadline, ok := ctx.Deadline(); ok {
		//gongzhi:wallclock the deadline of a request is in real time
		within = min(within, time.Until(deadline)-replyTime)
	}
	waiting, cancel := context.WithTimeout(ctx, within)
	defer cancel()

	return s.rehearsals.startAndWait(waiting, d.Kind, found.rehearsalKey, len(found.paths),
		func(ctx context.Context, way int) error {
			_, err := s.Rehearser.Rehearse(ctx, d.District, d.text, found.paths[way], s.Clock.Now())
			return err
		})
}

const (
	pollTime  = time.Second            // how long a request for progress waits
	replyTime = 500 * time.Millisecond // the time that a request reserves for its response
)

// rehearseDefinition starts the rehearsal of a draft and reports its progress. It never writes.
func (s *Service) rehearseDefinition(
	ctx context.Context, in *rest.KindBody[Revision],
) (*rest.Reply[RehearsalProgress], error) {
	d, err := s.loadDefinitionAtRevision(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}
	return rest.ReplyOf(s.rehearseDraft(ctx, d, pollTime))
}

// requireRehearsedDraft starts or joins a draft's rehearsal, waits while the request may last, and refuses unless the
// rehearsal has passed.
func (s *Service) requireRehearsedDraft(ctx context.Context, d loadedDefinition) error {
	progress, err := s.rehearseDraft(ctx, d, rest.RequestTimeout)
	if err == nil && !progress.Finished {
		return procedure.Conflictf("definition.rehearsing",
			"正在预演：共 %d 条路径，已完成 %d 条。预演将继续进行，请稍后重新提交。", progress.Total, progress.Done)
	}
	return err
}

// publishDefinition puts a draft in force once its rehearsal passes. Where an administrator, an operator and an
// auditor have been appointed, it only proposes the draft to a second person, because a definition says who decides
// and who reads what.
func (s *Service) publishDefinition(
	ctx context.Context, in *rest.KindBody[Revision],
) (*rest.Reply[DefinitionView], error) {
	d, err := s.loadDefinitionAtRevision(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}
	if err := s.requireRehearsedDraft(ctx, d); err != nil {
		return nil, err
	}

	who := access.From(ctx)
	second, err := s.Access.DutiesSeparated(ctx, who.Area)
	if err != nil {
		return nil, err
	}

	d.Proposer = who.User.ID
	d.ProposerName = who.User.Name
	d.Declined = ""
	if second {
		return s.saveDefinition(ctx, d, nil, d.auditEntry("提请发布事项"))
	}

	return s.putInForce(ctx, d, "")
}

// putInForce publishes the draft as the next version, and reopens a retired procedure. confirmed is the second
// person's name, or "".
func (s *Service) putInForce(
	ctx context.Context, d loadedDefinition, confirmed string,
) (*rest.Reply[DefinitionView], error) {
	v := &record.DefinitionVersion{By: d.ProposerName, Confirmed: confirmed, At: s.Clock.Now(), Text: d.Draft}
	d.Version = d.Version + 1
	d.Draft = nil
	d.Retired = false
	d.Proposer = ""
	d.ProposerName = ""
	entry := d.auditEntry(fmt.Sprintf("发布事项第 %d 版", d.Version))
	entry.Changes = []record.AuditChange{{Name: "摘要", After: flow.Digest(v.Text)}}
	for _, c := range s.diffDefinitions(d.inForce, d.text) {
		entry.Changes = append(entry.Changes, record.AuditChange{Name: c.What, Before: c.Before, After: c.After})
	}
	return s.saveDefinition(ctx, d, v, entry)
}

// checkConfirmer returns why a user may not confirm the draft as the second person, or nil.
func (d loadedDefinition) checkConfirmer(who *access.Principal) error {
	switch {
	case d.Proposer == "":
		return procedure.Conflictf("definition.unproposed", "暂无待复核的修改。")
	case d.Proposer == who.User.ID || !who.Has(access.Reviewers...):
		return procedure.Errorf(procedure.Forbidden, "definition.same_person", "须由另一位系统管理员或运行监控复核。")
	}
	return nil
}

// reviewDefinition records the second person's decision on a proposed draft. An approval checks the draft again and
// puts it in force.
func (s *Service) reviewDefinition(
	ctx context.Context, in *rest.KindBody[DefinitionReview],
) (*rest.Reply[DefinitionView], error) {
	d, err := s.loadDefinitionAtRevision(ctx, in.Kind, in.Body.Revision)
	if err = cmp.Or(err, d.checkConfirmer(access.From(ctx))); err != nil {
		return nil, err
	}

	if in.Body.Agree {
		err := s.Access.RequireTwoPeople(ctx, access.Step{Title: "发布事项"}, record.Act{User: d.Proposer})
		if err != nil {
			return nil, err
		}
		// a post may have fallen vacant meanwhile, or a linked procedure changed
		if err := s.requireRehearsedDraft(ctx, d); err != nil {
			return nil, err
		}
		return s.putInForce(ctx, d, access.From(ctx).User.Name)
	}

	d.Proposer = ""
	d.ProposerName = ""
	d.Declined = strings.TrimSpace(in.Body.Reason)
	if d.Declined == "" {
		return nil, procedure.Invalidf("reason.required", "请写明不同意的理由。")
	}

	entry := d.auditEntry("不同意发布事项")
	entry.Changes = []record.AuditChange{{Name: "理由", After: d.Declined}}
	return s.saveDefinition(ctx, d, nil, entry)
}

// retireDefinition closes a procedure to new filings, or reopens it. Running cases continue.
func (s *Service) retireDefinition(
	ctx context.Context, in *rest.KindBody[Retirement],
) (*rest.Reply[DefinitionView], error) {
	d, err := s.loadDefinitionAtRevision(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}
	if d.Version == 0 {
		return nil, procedure.Conflictf("definition.unpublished", "本事项尚未发布。")
	}
	what := "恢复事项"
	if d.Retired = in.Body.Retired; d.Retired {
		what = "停用事项"
	}
	return s.saveDefinition(ctx, d, nil, d.auditEntry(what))
}
