package admin

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// Rules stores the versions of districts' rules. A version is added when its proposal is confirmed.
type Rules interface {
	// RuleVersions returns at most limit versions, newest first.
	RuleVersions(ctx context.Context, district string, limit int) ([]record.RuleVersion, error)
	// RuleProposal returns the pending proposal for a version, or else the last one that was decided, or nil.
	RuleProposal(ctx context.Context, district string, version int) (*ops.Proposal, rules.District, error)
	WithdrawProposal(ctx context.Context, id, name string) error
}

// shownVersions is how many versions the history lists.
const shownVersions = 50

// administeredDistrict is a district that the session administers, with its rules.
type administeredDistrict struct {
	record.Unit
	all      []RuleDistrict       // every district that the session administers
	versions []record.RuleVersion // newest first, with one more than is shown; never empty
}

func (d administeredDistrict) versionInForce() record.RuleVersion { return d.versions[0] }

// findDistrictRules returns the administered district with code, or the first one if code is empty, with its
// newest rule versions. If the whole history fits, it ends with an empty version 0, which stands for the rules
// before any change.
func (s *Service) findDistrictRules(ctx context.Context, code string) (d administeredDistrict, err error) {
	who := access.From(ctx)
	units := who.Units()
	for _, u := range units {
		if access.DistrictOf(u.Code, units) == u.Code &&
			(u.Code == who.District || (who.District == "" && strings.HasPrefix(u.Path, who.Area))) {
			d.all = append(d.all, RuleDistrict{u.Code, u.Name})
		}
	}

	slices.SortFunc(d.all, func(a, b RuleDistrict) int { return cmp.Compare(a.Code, b.Code) })
	if len(d.all) == 0 {
		return d, procedure.Errorf(procedure.NotFound, "rules.no_district",
			"尚未创建区级单位。规则按区设置，请先在「单位」中新建。")
	}

	i := slices.IndexFunc(d.all, func(own RuleDistrict) bool { return code == "" || own.Code == code })
	if i < 0 {
		return d, procedure.Errorf(procedure.NotFound, "rules.no_district", "该区不在您的管理范围内。")
	}
	d.Unit = units[d.all[i].Code]
	d.versions, err = s.Rules.RuleVersions(ctx, d.Code, shownVersions+1)
	if len(d.versions) <= shownVersions {
		d.versions = append(d.versions, record.RuleVersion{District: d.Code})
	}

	return d, err
}

// findJoinedStreetRules returns the matching streets of the session's area that had rules of their own before they
// joined a district.
func (s *Service) findJoinedStreetRules(
	ctx context.Context, match func(record.Unit) bool,
) (streets []administeredDistrict, err error) {
	units := access.From(ctx).Units()
	for _, u := range units {
		if !u.Joined || !match(u) || !access.InArea(u, access.From(ctx).Area) {
			continue
		}
		versions, err := s.Rules.RuleVersions(ctx, u.Code, shownVersions)
		if err != nil {
			return nil, err
		}
		if len(versions) > 0 {
			streets = append(streets, administeredDistrict{Unit: u, versions: versions})
		}
	}

	slices.SortFunc(streets, func(a, b administeredDistrict) int { return cmp.Compare(a.Code, b.Code) })
	return streets, nil
}

// getDistrictRules returns the rules in force in a district, with their history and the latest proposal.
func (s *Service) getDistrictRules(ctx context.Context, in *rulesInput) (*rest.Reply[DistrictRules], error) {
	district, err := s.findDistrictRules(ctx, in.District)
	if err != nil {
		return nil, err
	}

	now := district.versionInForce()
	districtRules := DistrictRules{
		District:  district.Code,
		Districts: district.all,
		Version:   now.Version,
		Choices:   choicesOf(now.Rules),
		Versions:  []RuleVersionView{},
	}

	provinces, err := rules.Provinces()
	if err != nil {
		return nil, err
	}
	districtRules.Provinces = slicex.Map(provinces, func(p rules.Province) RuleProvince { return RuleProvince(p) })
	if districtRules.Packs, err = packsOf(now.Rules); err != nil {
		return nil, err
	}

	for i, version := range district.versions[:len(district.versions)-1] {
		changes, err := changesBetween(district.versions[i+1].Rules, version.Rules)
		if err != nil {
			return nil, err
		}
		districtRules.Versions = append(districtRules.Versions, RuleVersionView{
			Version:   version.Version,
			At:        version.At,
			By:        version.By,
			Confirmed: version.Confirmed,
			Reason:    version.Reason,
			Choices:   choicesOf(version.Rules),
			Changes:   changes,
		})
	}

	proposer := access.From(ctx).User.ID
	p, next, err := s.Rules.RuleProposal(ctx, district.Code, now.Version+1)
	if err != nil {
		return nil, err
	}

	if p != nil {
		districtRules.Proposal = &RuleProposal{
			ID:      p.ID,
			State:   string(p.State),
			By:      p.ByName,
			At:      p.At,
			Decider: p.Named,
			Opinion: p.Opinion,
			Reason:  p.Reason,
			Choices: choicesOf(next),
		}
		if p.State == ops.Pending {
			proposer = p.By
		} else if p.Second == "" {
			districtRules.Proposal.State = "withdrawn"
		}
		if districtRules.Proposal.Changes, err = changesBetween(now.Rules, next); err != nil {
			return nil, err
		}
	}

	streets, err := s.findJoinedStreetRules(ctx, func(u record.Unit) bool { return u.District == district.Code })
	if err != nil {
		return nil, err
	}
	districtRules.Joined = slicex.Map(streets, func(street administeredDistrict) RuleDistrict {
		return RuleDistrict{street.Code, street.Name}
	})
	districtRules.Confirmers, err = s.ruleConfirmers(ctx, district.Path, proposer)
	return rest.Answer(districtRules), err
}

// ruleConfirmers returns "name (post)" for each administrator, operator and auditor of area who can confirm
// proposer's change.
func (s *Service) ruleConfirmers(ctx context.Context, area, proposer string) ([]string, error) {
	posts, err := s.Access.OfficersOf(ctx, area, s.Clock.Today())
	if err != nil {
		return nil, err
	}

	names := []string{}
	for _, p := range posts {
		if p.User == proposer {
			continue
		}
		u, _, err := s.Reader.UserByLogin(ctx, p.User)
		if err != nil {
			return nil, err
		}
		names = append(names, u.Name+"（"+p.Role.Title()+"）")
	}

	return names, nil
}

// checkRules previews a district's draft rules: their problems, their changes and the running cases concerned.
// Nothing is stored.
func (s *Service) checkRules(ctx context.Context, in *rest.Body[RuleDraft]) (*rest.Reply[RulePreview], error) {
	d, err := s.findDistrictRules(ctx, in.Body.District)
	if err != nil {
		return nil, err
	}

	now, next := d.versionInForce().Rules, in.Body.Choices.toDistrictRules()
	objections, err := next.Check()
	if err != nil {
		return nil, err
	}

	v := RulePreview{Problems: []RuleProblem{}, Cases: []PinnedCase{}}
	for _, o := range objections {
		v.Problems = append(v.Problems, RuleProblem{
			Pack:    o.Pack,
			Key:     o.Key,
			Code:    o.Code,
			Message: procedure.FullStop(o.Text),
		})
		if o.Pack == "" { // nothing can be computed for an unknown province or level
			next.Province, next.Level = now.Province, now.Level
		}
	}

	for i, own := range next.Settings { // those from a pack file have no document yet
		next.Settings[i].Document, next.Settings[i].Number =
			cmp.Or(own.Document, "文件待填"), cmp.Or(own.Number, "文号待填")
	}
	if v.Packs, err = packsOf(next); err != nil {
		return nil, err
	}
	if v.Changes, err = changesBetween(now, next); err != nil {
		return nil, err
	}

	changed := map[string]rules.Pack{} // by id, each with only the figures whose value changes
	for _, id := range rules.DistrictPacks() {
		was, err := now.Load(id)
		if err != nil {
			return nil, err
		}
		is, err := next.Load(id)
		if err != nil {
			return nil, err
		}
		maps.DeleteFunc(is.Figures, func(key string, f rules.Figure) bool { return f.Value == was.Figures[key].Value })
		if len(is.Figures) > 0 {
			changed[id] = is
		}
	}

	v.Cases, v.More, err = s.findPinnedCases(ctx, record.Scope{{Paths: []string{d.Path}}}, changed)
	return rest.Answer(v), err
}

// proposeRules proposes a district's next rules to a second person. It repeats attemptRuleProposal after a
// concurrent proposal.
func (s *Service) proposeRules(
	ctx context.Context, in *rest.Body[RuleProposalInput],
) (*rest.Reply[DistrictRules], error) {
	return claims.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (*rest.Reply[DistrictRules], error) {
		return s.attemptRuleProposal(ctx, in)
	})
}

// attemptRuleProposal validates a district's new rules, declares a claim (optimistic lock) and stores the proposal. It
// refuses a stale base version, unchanged rules, a blank reason and a second pending proposal.
func (s *Service) attemptRuleProposal(
	ctx context.Context, in *rest.Body[RuleProposalInput],
) (*rest.Reply[DistrictRules], error) {
	d, err := s.findDistrictRules(ctx, in.Body.District)
	if err != nil {
		return nil, err
	}

	now, next := d.versionInForce(), in.Body.Choices.toDistrictRules()
	if in.Body.Base != now.Version {
		return nil, procedure.Conflictf("rules.stale",
			"您修改的是第 %d 版，现行的是第 %d 版：请放弃修改，在现行版本上重新修改。", in.Body.Base, now.Version)
	}
	if err := validateChoices(next); err != nil {
		return nil, err
	}

	changes, err := changesBetween(now.Rules, next)
	if err != nil {
		return nil, err
	}
	if err := claims.DeclareClaim(ctx, "rules/"+d.Code); err != nil {
		return nil, err
	}

	pending, _, err := s.Rules.RuleProposal(ctx, d.Code, now.Version+1)
	switch {
	case err != nil:
		return nil, err
	case pending != nil && pending.State == ops.Pending:
		return nil, procedure.Conflictf("rules.pending", "%s提交的修改尚待复核，请在复核后再提交，或先撤回该修改。",
			pending.ByName)
	case len(changes) == 0:
		return nil, procedure.Invalidf("rules.unchanged", "各项均与现行规则一致，无需提交。")
	case strings.TrimSpace(in.Body.Reason) == "":
		return nil, procedure.Invalidf(rules.CodeOverrideReason, "请填写修改理由。")
	}

	lines := slicex.Map(changes, RuleChange.String)
	version := record.RuleVersion{District: d.Code, Version: now.Version + 1, Rules: next}
	err = s.propose(ctx, record.Post{Unit: d.Code}, ops.Proposal{
		ID:       rand.Text(),
		Label:    "修改规则",
		Details:  fmt.Sprintf("%s第 %d 版", d.Name, version.Version),
		Sentence: strings.Join(lines, "；"),
		Reason:   strings.TrimSpace(in.Body.Reason),
	}, record.Watched{Rules: &version})
	if err != nil {
		return nil, err
	}

	return s.getDistrictRules(ctx, &rulesInput{District: d.Code})
}

// validateChoices checks the province, budget level and figures that a district has chosen, and returns all
// problems as one refusal.
func validateChoices(d rules.District) error {
	objections, err := d.Check()
	if err != nil || len(objections) == 0 {
		return err
	}
	p := procedure.Invalidf(objections[0].Code, "%s", objections[0].Text)
	for _, o := range objections {
		p.Fields = append(p.Fields, procedure.FieldError{
			Path:    "choices",
			Code:    o.Code,
			Message: procedure.FullStop(o.Text),
		})
	}
	return p
}

func (s *Service) withdrawRuleProposal(ctx context.Context, in *rulesInput) (*rest.Done, error) {
	d, err := s.findDistrictRules(ctx, in.District)
	if err != nil {
		return nil, err
	}
	p, _, err := s.Rules.RuleProposal(ctx, d.Code, d.versionInForce().Version+1)
	if err != nil {
		return nil, err
	}
	if p == nil {
		return nil, procedure.Errorf(procedure.NotFound, "rules.no_proposal", "暂无待复核的修改，该修改可能已复核。")
	}
	return &rest.Done{}, s.Rules.WithdrawProposal(ctx, p.ID, access.From(ctx).User.Name)
}

// exportRules returns a version of a district's rules as a JSON file. It also serves a street's rules from before it
// joined a district.
func (s *Service) exportRules(ctx context.Context, in *ruleFileInput) (*rest.Stream, error) {
	streets, err := s.findJoinedStreetRules(ctx, func(u record.Unit) bool { return u.Code == in.District })
	if err != nil {
		return nil, err
	}

	var d administeredDistrict
	if len(streets) > 0 {
		d = streets[0]
	} else if d, err = s.findDistrictRules(ctx, in.District); err != nil {
		return nil, err
	}

	i := slices.IndexFunc(d.versions, func(v record.RuleVersion) bool {
		return in.Version == 0 || v.Version == in.Version
	})
	if i < 0 {
		return nil, procedure.Errorf(procedure.NotFound, "rules.no_version", "最近的 %d 版中未找到第 %d 版。",
			shownVersions, in.Version)
	}

	file, err := d.versions[i].Rules.File()
	return rest.File(fmt.Sprintf("%s规则 第%d版.json", d.Name, d.versions[i].Version), "application/json", file), err
}

// importRules merges a rules file into the request's choices and returns the result, without storing it. It refuses
// choices that are invalid, unless they only lack a source document, which the user can still enter.
func (s *Service) importRules(_ context.Context, in *rest.Body[RuleImport]) (*rest.Reply[RuleChoices], error) {
	next, err := in.Body.Choices.toDistrictRules().Import([]byte(in.Body.Text))
	if err != nil {
		return nil, asInvalidPack(err)
	}
	objections, err := next.Check()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(objections, func(o rules.Objection) bool { return o.Code != rules.CodeOverrideReason })
	if i >= 0 {
		return nil, procedure.Invalidf(objections[i].Code, "文件未导入：%s", procedure.FullStop(objections[i].Text))
	}
	return rest.Answer(choicesOf(next)), nil
}
