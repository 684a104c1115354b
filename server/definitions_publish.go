package server

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/server/rest"
)

// Rehearser plays a way through a definition in a district, from a moment on (预演).
type Rehearser interface {
	Rehearse(ctx context.Context, district string, d *flow.Definition, way flow.Way, from time.Time) ([]procedure.DiaryLine, error)
}

// ProofRequest is a definition that is being written, and the way through it that is to be played.
type ProofRequest struct {
	Definition flow.Definition `json:"definition"`
	Way        int             `json:"way,omitempty" minimum:"0" doc:"its place among the ways; one beyond them is the first"`
	From       calendar.Date   `json:"from,omitzero" doc:"the day on which it is filed; absent: now"`
}

type proofInput struct {
	KindPath
	Body ProofRequest
}

// DefinitionProof is what has been found of a definition.
type DefinitionProof struct {
	Flaws   []flow.Flaw           `json:"flaws" doc:"none: it can be published"`
	Words   []flow.Wording        `json:"words" doc:"its order"`
	Changes []flow.Difference     `json:"changes" doc:"against the version in force, or else its template"`
	Ways    []string              `json:"ways" doc:"few that together pass every answer; none while it has flaws of its own"`
	Way     int                   `json:"way"`
	Diary   []procedure.DiaryLine `json:"diary" doc:"of that way"`
}

// Revision names the state of a definition that somebody has looked at.
type Revision struct {
	Revision int64 `json:"revision"`
}

type revisionInput struct {
	KindPath
	Body Revision
}

// DefinitionReview is what the second person says of a draft.
type DefinitionReview struct {
	Revision int64  `json:"revision"`
	Agree    bool   `json:"agree"`
	Reason   string `json:"reason,omitempty" maxLength:"500" text:"lines" doc:"needed when he does not"`
}

type reviewInput struct {
	KindPath
	Body DefinitionReview
}

// Retirement ends the filing of a procedure, or allows it again.
type Retirement struct {
	Revision int64 `json:"revision"`
	Retired  bool  `json:"retired"`
}

type retirementInput struct {
	KindPath
	Body Retirement
}

// proveDefinition checks one while it is written, and plays one of its ways. It never writes.
func (s *Server) proveDefinition(ctx context.Context, in *proofInput) (*rest.Reply[DefinitionProof], error) {
	d, err := s.defined(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	if d.text, err = d.written(&in.Body.Definition); err != nil {
		return nil, err
	}
	flaws, ways, err := s.flawsOf(ctx, d)
	if err != nil {
		return nil, err
	}
	out := DefinitionProof{Flaws: flaws, Words: d.text.Words(), Changes: changes(d.inForce, d.text)}
	for _, way := range ways {
		out.Ways = append(out.Ways, d.text.Told(way))
	}
	if len(ways) == 0 {
		return rest.Answer(out), nil
	}
	if in.Body.Way < len(ways) {
		out.Way = in.Body.Way
	}
	from := s.now().Truncate(time.Minute)
	if !in.Body.From.IsZero() {
		from = in.Body.From.Start().Add(9 * time.Hour)
	}
	out.Diary, err = s.Rehearser.Rehearse(ctx, d.District, d.text, ways[out.Way], from)
	if no := procedure.AsError(err); no != nil {
		out.Flaws, err = append(out.Flaws, flow.Flaw{Code: no.Code, Message: no.Message}), nil
	}
	return rest.Answer(out), err
}

// flawsOf are those of a definition itself, and what stands against it in its district.
func (s *Server) flawsOf(ctx context.Context, d defined) ([]flow.Flaw, []flow.Way, error) {
	proof := flow.Check(d.text)
	if len(proof.Flaws) > 0 {
		return proof.Flaws, nil, nil
	}
	posts, err := s.Reader.Officers(ctx, s.today(), procedure.Roles()...)
	if err != nil {
		return nil, nil, err
	}
	units, err := s.unitsByCode(ctx)
	if err != nil {
		return nil, nil, err
	}
	flaws := d.text.Unheld(func(r procedure.Role) bool {
		return slices.ContainsFunc(posts, func(p record.Post) bool { return p.Role == r && districtOf(p.Unit, units) == d.District })
	})
	if len(flaws) > 0 {
		proof.Ways = nil // nobody is there to play them
	}
	if template := flow.Template(d.text.Template); template != nil {
		flaws = append(flaws, flow.Weakened(template, d.text)...)
	}
	for _, p := range s.Catalog() {
		if p.Kind != d.Kind && p.Offered(d.District) && (p.Name == d.text.Name || p.Prefix == d.text.Prefix) {
			flaws = append(flaws, flow.Flaw{Code: "name.taken", Message: fmt.Sprintf("名称或编号前缀和「%s」（%s）相同，请换一个", p.Name, p.Prefix)})
		}
	}
	for _, l := range d.text.Lines() {
		if l.Open != nil {
			if why := s.cannotOpen(d, *l.Open); why != "" {
				flaws = append(flaws, flow.Flaw{Code: "order.open", Line: l.Name, Message: why})
			}
		}
	}
	return flaws, proof.Ways, nil
}

// cannotOpen says why a line could never file the case that it names.
func (s *Server) cannotOpen(d defined, o flow.Open) string {
	p, ok := s.catalogued(o.Kind)
	if !ok || !p.Offered(d.District) || o.Kind == d.Kind {
		return "要发起的事项须是本区在用的另一个事项"
	}
	if i := slices.IndexFunc(d.text.Starts, func(r procedure.Role) bool { return !p.Opens(r) }); i >= 0 {
		return fmt.Sprintf("%s不能发起「%s」", d.text.Starts[i].Title(), p.Name)
	}
	titles, required := p.Fields()
	if slices.ContainsFunc(slices.Collect(maps.Keys(o.Take)), func(field string) bool { return titles[field] == "" }) {
		return fmt.Sprintf("带过去的栏目，「%s」的表里没有", p.Name)
	}
	if i := slices.IndexFunc(required, func(field string) bool { return o.Take[field] == "" }); i >= 0 {
		return fmt.Sprintf("「%s」必填的「%s」没有带过去", p.Name, titles[required[i]])
	}
	return ""
}

// provenDraft refuses one that has a flaw, or a way that cannot be played.
func (s *Server) provenDraft(ctx context.Context, d defined) error {
	if d.Draft == nil {
		return conflict("definition.unchanged", "没有要发布的修改。")
	}
	flaws, ways, err := s.flawsOf(ctx, d)
	if err != nil {
		return err
	}
	if len(flaws) > 0 {
		return rest.Invalid("definition.flawed", "还有 %d 处问题，不能发布。%s", len(flaws), procedure.FullStop(flaws[0].Message))
	}
	for _, way := range ways {
		if _, err := s.Rehearser.Rehearse(ctx, d.District, d.text, way, s.now()); err != nil {
			return err
		}
	}
	return nil
}

// publishDefinition puts a draft in force. Where the three officers have been appointed it waits for a second person: a definition says
// who decides, and who reads what.
func (s *Server) publishDefinition(ctx context.Context, in *revisionInput) (*rest.Reply[DefinitionView], error) {
	d, err := s.definedAt(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}
	if err := s.provenDraft(ctx, d); err != nil {
		return nil, err
	}
	who := whoIs(ctx)
	second, err := s.apart(ctx, who.Area)
	if err != nil {
		return nil, err
	}
	if d.Proposer, d.ProposerName, d.Declined = who.User.ID, who.User.Name, ""; second {
		return s.saveDefined(ctx, d, nil, d.deed("提请发布事项"))
	}
	return s.putInForce(ctx, d, "")
}

func (s *Server) putInForce(ctx context.Context, d defined, confirmed string) (*rest.Reply[DefinitionView], error) {
	v := &record.DefinitionVersion{By: d.ProposerName, Confirmed: confirmed, At: s.now(), Text: d.Draft}
	d.Version, d.Draft, d.Retired, d.Proposer, d.ProposerName = d.Version+1, nil, false, "", ""
	deed := d.deed(fmt.Sprintf("发布事项第 %d 版", d.Version))
	deed.Changes = []record.DeedChange{{Name: "摘要", After: flow.Digest(v.Text)}}
	for _, c := range changes(d.inForce, d.text) {
		deed.Changes = append(deed.Changes, record.DeedChange{Name: c.What, Before: c.Before, After: c.After})
	}
	return s.saveDefined(ctx, d, v, deed)
}

// mayConfirm says why somebody is not the second person of a draft.
func (d defined) mayConfirm(who *Principal) error {
	switch {
	case d.Proposer == "":
		return conflict("definition.unproposed", "没有等待复核的修改。")
	case d.Proposer == who.User.ID || !slices.Contains(reviewers, who.Active.Role):
		return procedure.Errorf(procedure.Forbidden, "definition.same_person", "须由另一位系统管理员或运行监控复核。")
	}
	return nil
}

func (s *Server) reviewDefinition(ctx context.Context, in *reviewInput) (*rest.Reply[DefinitionView], error) {
	d, err := s.definedAt(ctx, in.Kind, in.Body.Revision)
	if err = cmp.Or(err, d.mayConfirm(whoIs(ctx))); err != nil {
		return nil, err
	}
	if in.Body.Agree {
		if err := s.provenDraft(ctx, d); err != nil { // a post may have fallen vacant meanwhile
			return nil, err
		}
		return s.putInForce(ctx, d, whoIs(ctx).User.Name)
	}
	if d.Proposer, d.ProposerName, d.Declined = "", "", strings.TrimSpace(in.Body.Reason); d.Declined == "" {
		return nil, rest.Invalid("reason.required", "请写明为什么不同意。")
	}
	deed := d.deed("不同意发布事项")
	deed.Changes = []record.DeedChange{{Name: "理由", After: d.Declined}}
	return s.saveDefined(ctx, d, nil, deed)
}

// retireDefinition lets running cases go on.
func (s *Server) retireDefinition(ctx context.Context, in *retirementInput) (*rest.Reply[DefinitionView], error) {
	d, err := s.definedAt(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}
	if d.Version == 0 {
		return nil, conflict("definition.unpublished", "这个事项还没有发布。")
	}
	what := "恢复事项"
	if d.Retired = in.Body.Retired; d.Retired {
		what = "停用事项"
	}
	return s.saveDefined(ctx, d, nil, d.deed(what))
}
