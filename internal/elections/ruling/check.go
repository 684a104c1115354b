package ruling

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// This file validates the form of a complaint about an election's result, and that of an annulment, which declares an
// election wholly or partly void.

// checker collects the findings on a complaint or an annulment.
type checker struct {
	Form
	procedure.Findings
	reads committee.Reads
	who   procedure.Filer
	pack  rules.Pack
	cal   *calendar.Calendar
	now   time.Time
	today calendar.Date

	proposed, derived map[string]any
	plan              []schedule.PlanStep
}

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

// governs reports whether the filer's street or district is above a community.
func governs(ctx context.Context, units procedure.Units, who procedure.Filer, community string) (bool, error) {
	own, err := units.CommunitiesOf(ctx, who.Actor.Unit)
	if who.Actor.Role == procedure.GovernmentOffice {
		own, err = units.UnitsAt(ctx, who.District, procedure.Community)
	}
	return slices.Contains(own, community), err
}

// checkFiling checks that a new case states reasons, that the filer governs the community, and that the election has a
// result and is not void already. If the case is a complaint (complains), it also checks the receipt and the
// complainant or appeal, and sets ch.plan.
func (ch *checker) checkFiling(ctx context.Context, complains bool) error {
	if isBlank(ch.Points) {
		ch.Block("form.required", "points", "请写明事实和理由")
	}
	if ch.Community == "" {
		ch.Block("form.required", "community", "请选择社区")
		return nil
	}
	if own, err := governs(ctx, ch.reads, ch.who, ch.Community); err != nil || !own {
		ch.Block("election.community", "community", "该社区不在本单位管理范围内，请由其所在街道或区办理")
		return err
	}

	held, rulings, err := ch.findElection(ctx)
	if err != nil || held == nil {
		return err
	}
	if rulings.Void() && ch.Round != Appeal {
		ch.Block("ruling.void", "election",
			"本次选举已认定无效，认定不可撤销。对申诉的处理决定不服的，由区政府办登记复核；对重新选举有异议的，请填写重新选举的办件编号")
	}

	if !complains {
		return nil
	}
	ch.checkBallot(*held)

	if ch.Received.IsZero() || ch.Received.After(ch.today) || ch.Received.Before(held.Announced) {
		ch.Block("ruling.received", "received", "请填写收到或发现日期，不得早于结果公布日（%s），且不得晚于今天",
			held.Announced.Long())
		return nil
	}

	if ch.Round == Own {
		if !held.State().IsOnFile() {
			ch.Block("ruling.not_filed", "round",
				"选举尚未备案，无需另行发起。票数录入有误的，请在计票页点击「更正计票单」；其他内容请在选举办件中点击「更正」")
		}
		return nil
	}

	if err := ch.planTimetable(ctx); err != nil {
		return err
	}
	if ch.Round == Appeal {
		return ch.checkAppeal(ctx, rulings)
	}

	if isBlank(ch.By) {
		ch.Block("form.required", "by", "请填写申诉人的姓名")
	}
	if slices.ContainsFunc(ch.Accused, isBlank) {
		ch.Block("election.name", "accused", "请填写被申诉人的姓名")
	}
	if ch.AgainstStreet && ch.who.Actor.Role != procedure.GovernmentOffice {
		ch.Fine("ruling.district", "against_street", "申诉涉及街道，登记后由区政府办处理")
	}

	return nil
}

// planTimetable sets ch.plan to the deciding stage, with its due day counted from the receipt of the complaint.
func (ch *checker) planTimetable(ctx context.Context) error {
	t := schedule.Timetable{
		Seats:       ch.reads,
		Calendar:    ch.cal,
		Who:         ch.who,
		Figures:     ch.pack.Values(),
		Sources:     ch.pack.Local,
		Communities: []string{ch.Community},
	}
	level := Facts{District: ch.AgainstStreet || ch.who.Actor.Role == procedure.GovernmentOffice}.Level()
	t.Stage(ctx, level.Decide, ch.Received.Start())
	ch.plan = t.Plan
	return t.Err
}

// findElection returns the election that the form names, with its rulings. If the form names none with a result, it
// adds a blocking finding and returns nil; for an empty field it also proposes the latest election.
func (ch *checker) findElection(ctx context.Context) (*election.Held, elections.Rulings, error) {
	filed, err := committee.ClaimAndListCases(ctx, ch.reads, ch.Community, election.Kind, committee.ByElection)
	if err != nil {
		return nil, nil, err
	}

	for _, f := range slices.Backward(filed) {
		if ch.Election != "" && f.Number != ch.Election {
			continue
		}

		held, err := election.ReadHeld(ctx, ch.reads, f)
		switch {
		case err != nil:
			return nil, nil, err
		case ch.Election == "" && held.Announced.IsZero():
			continue
		case ch.Election == "":
			ch.proposed["election"] = f.Number
			ch.Block("form.required", "election", "请填写选举的办件编号：最近一次为 %s", f.Number)
			return nil, nil, nil
		case held.Announced.IsZero():
			ch.Block("ruling.no_result", "election",
				"本次选举尚未公布结果。投票前的问题，请在选举办件中纠正；对选民名单的申诉，请在「选民名单」中登记")
			return nil, nil, nil
		}

		rulings, err := election.RulingsOn(ctx, ch.reads, f.Number)
		return &held, rulings, err
	}

	ch.Block("ruling.election", "election",
		"未找到该社区的此次选举，或选举结果尚未公布。请核对社区和办件编号")
	return nil, nil, nil
}

// checkAppeal blocks a request for review (复核) unless the district files it in time, for a decided complaint that
// has had no review.
func (ch *checker) checkAppeal(ctx context.Context, rulings elections.Rulings) error {
	if ch.who.Actor.Role != procedure.GovernmentOffice {
		ch.Block("ruling.appeal_level", "round", "复核申请应向上一级机关提出，请交区政府办登记")
		return nil
	}

	var decided []string
	for _, r := range rulings {
		if r.Kind != elections.Complaint || r.Damage != nil {
			continue
		}
		f, err := findComplaint(ctx, ch.reads, r.Case)
		switch {
		case err != nil:
			return err
		case f.Round == Appeal && f.Appeals == ch.Appeals:
			ch.Block("ruling.appealed", "appeals", "该申诉已申请复核：%s", r.Case)
			return nil
		case f.Round != Appeal && !r.Pending:
			decided = append(decided, r.Case)
		}
	}

	if !slices.Contains(decided, ch.Appeals) {
		if len(decided) == 1 && ch.Appeals == "" {
			ch.proposed["appeals"] = decided[0]
		}
		ch.Block("ruling.appeals", "appeals", "请填写原申诉的办件编号。本次选举已有处理决定的申诉：%s",
			cmp.Or(strings.Join(decided, "、"), "无"))
		return nil
	}

	first := rulings[slices.IndexFunc(rulings, func(r elections.Ruling) bool { return r.Case == ch.Appeals })]
	if first.Scope != "" {
		ch.Warn("ruling.irreversible", "appeals", "%s", Irreversible)
	}

	days := ch.pack.Values()[AppealFigure]
	// A decision that was entered late does not shorten the time for an appeal.
	last, err := ch.cal.Deadline(first.At, calendar.Within(calendar.Days(int(days))), nil)
	switch {
	case err != nil:
	case ch.Received.Before(first.Day()):
		ch.Block("ruling.received", "received", "处理决定于%s作出，复核申请日期不得早于该日", first.Day().Long())
	case ch.Received.After(last.Day):
		ch.Block("ruling.appeal_late", "received",
			"复核最迟须在%s申请：处理决定后 %d 日内（%s）。有新的事实的，请登记为新的申诉",
			last.Day.Long(), days, ch.pack.Local.Citation(AppealFigure))
	}

	return err
}

// checkAnnulment checks an annulment's scope, ground and reason, and blocks it if the election is void or superseded
// already. It proposes values for empty fields, and sets ch.derived to the winners who lose their seats and the
// repeated election's first step.
func (ch *checker) checkAnnulment(ctx context.Context) error {
	held, rulings, err := ch.findElection(ctx)
	if err != nil || held == nil {
		return err
	}
	if rulings.Void() {
		ch.Block("ruling.void", "scope", "本次选举已认定无效，无需重复认定。请点击「不认定无效」")
		return nil
	}
	if err := ch.checkNotSuperseded(ctx); err != nil {
		return err
	}

	seated := slices.DeleteFunc(slices.Clone(held.Winners), func(m election.Member) bool {
		return rulings.Unseats(m.Name)
	})
	if err := ch.proposeAnnulment(ctx, seated); err != nil {
		return err
	}

	switch {
	case isBlank(ch.Reason):
		ch.Block("form.required", "reason", "请写明理由，理由将随公告公布")
	case ch.Phone != "" && strings.Contains(ch.Reason, ch.Phone):
		ch.Block("ruling.private", "reason", "理由随公告公布，请删去申诉人的电话")
	case ch.By != "" && strings.Contains(ch.Reason, ch.By):
		ch.Warn("ruling.private", "reason", "理由随公告公布，请勿透露申诉人身份")
	}

	if ch.Scope != elections.Whole && ch.Scope != elections.Offices && ch.Scope != elections.Winners {
		ch.Block("form.required", "scope", "请选择无效范围")
		return nil
	}

	_, known := grounds[ch.Ground]
	switch from := ch.restartStep(); {
	case ch.Scope != elections.Winners && !known:
		ch.Block("form.required", "ground", "请选择无效情形")
	case !slices.Contains(
		[]elections.Step{elections.FromCommittee, elections.FromCandidates, elections.FromVote}, from,
	):
		ch.Block("form.required", "from", "请选择重新选举的起始环节")
	case from == elections.FromCommittee && ch.Scope != elections.Whole:
		ch.Block("ruling.scope", "scope", "须重新推选选举委员会的，应认定整个选举无效")
	case ch.Scope != elections.Whole && !held.Final:
		ch.Block("ruling.unfinished", "scope",
			"本次选举尚须再次投票或正在重新清点。仅部分无效的，请在结果公布后认定")
	}

	ch.derived = map[string]any{"winners": ch.resolveUnseated(seated), "from": ch.restartStep()}
	return nil
}

// checkNotSuperseded refuses to annul an election after the community has begun to elect its next committee.
func (ch *checker) checkNotSuperseded(ctx context.Context) error {
	filed, err := committee.ClaimAndListCases(ctx, ch.reads, ch.Community, election.Kind, committee.ByElection)
	at := slices.IndexFunc(filed, func(f procedure.Filed) bool { return f.Number == ch.Election })
	for _, f := range filed[at+1:] {
		if f.Kind == election.Kind && (f.State.Open() || f.State == procedure.Completed) {
			ch.Block("ruling.superseded", "scope",
				"该社区已再次换届（%s），原选举不再认定无效。请点击「不认定无效」，写明处理意见", f.Number)
		}
	}
	return err
}

// proposeAnnulment proposes for empty fields: as reason, the decider's opinion or else ch.Points; as void winners, the
// accused in seated.
func (ch *checker) proposeAnnulment(ctx context.Context, seated []election.Member) error {
	if ch.Reason == "" {
		s, err := procedure.ReadState(ctx, ch.reads, ch.who.Case, Fold)
		if err != nil {
			return err
		}
		ch.proposed["reason"] = cmp.Or(s.Reason, ch.Points)
	}
	accused := namesWhere(seated, func(m election.Member) bool { return elections.HasName(ch.Accused, m.Name) })
	if ch.Scope == elections.Winners && len(ch.Winners) == 0 && len(accused) > 0 {
		ch.proposed["winners"] = accused
	}
	return nil
}

func namesWhere(members []election.Member, keep func(election.Member) bool) []string {
	all := []string{}
	for _, m := range members {
		if keep(m) {
			all = append(all, m.Name)
		}
	}
	return all
}

// resolveUnseated returns the names of those in seated who lose their seats. It blocks offices or winners that do not
// match the result.
func (ch *checker) resolveUnseated(seated []election.Member) []string {
	everybody := namesWhere(seated, func(election.Member) bool { return true })
	switch ch.Scope {
	case elections.Offices:
		if len(ch.Offices) == 0 {
			ch.Block("form.required", "offices", "请选择选举无效的职务")
		}
		for _, o := range ch.Offices {
			if !slices.ContainsFunc(seated, func(m election.Member) bool { return m.Office == o }) {
				ch.Block("ruling.offices", "offices", "本次选举无人当选%s，或该职务的选举已认定无效",
					cmp.Or(o.Label(), "该职务"))
			}
		}
		lose := namesWhere(seated, func(m election.Member) bool { return slices.Contains(ch.Offices, m.Office) })
		if len(lose) > 0 && len(lose) == len(everybody) {
			ch.Block("ruling.scope", "scope", "全部职务的选举均无效的，请选择整个选举无效")
		}
		return lose
	case elections.Winners:
		if len(ch.Winners) == 0 ||
			slices.ContainsFunc(ch.Winners, func(name string) bool { return !elections.HasName(everybody, name) }) {
			ch.Block("ruling.winners", "winners", "请按选举结果填写当选无效的人员。当选人为：%s",
				strings.Join(everybody, "、"))
		}
		return namesWhere(seated, func(m election.Member) bool { return elections.HasName(ch.Winners, m.Name) })
	}
	return everybody
}

// checkRepeatDay sets ch.Findings to the findings that filing the repeated election for the form's day would bring.
func (ch *checker) checkRepeatDay(ctx context.Context) error {
	held, err := election.FindHeld(ctx, ch.reads, ch.Election)
	if err != nil {
		return err
	}

	next := election.Form{
		Community: ch.Community,
		Repeats:   ch.who.Case,
		Day:       ch.Day,
		Partial:   held.Asked.Partial || ch.Scope != elections.Whole,
	}
	ch.Findings, err = next.InTodaysSteps().CheckRepeat(ctx, ch.reads, ch.who, ch.now)
	return err
}
