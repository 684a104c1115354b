package election

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file proposes the values that the community's last election, its Party election and the earlier steps already
// give. The console shows a proposal only in a field that is empty, and the user can change it.

// The values that are proposed where no earlier election has any.
const (
	usualHours     = "8:00 至 17:00"
	usualHallName  = "中心投票站"
	usualBoxName   = "流动票箱"
	usualBoxRoute  = "登记选民的住处"
	usualBoxReason = "行动不便，不能到投票站投票"
)

// findLastTerm returns the form of a community's last completed election, or the zero form.
func findLastTerm(ctx context.Context, cases procedure.Cases, community string) (Form, error) {
	earlier, err := cases.Mentioning(ctx, community, Kind)
	for _, filed := range slices.Backward(earlier) {
		if f := readForm(filed.Form); f.Community == community && filed.State == procedure.Completed {
			return f, err
		}
	}
	return Form{}, err
}

// proposeFiling proposes the next term, and the body that chose the election committee last time.
func proposeFiling(ctx context.Context, cases procedure.Cases, community string) (map[string]any, error) {
	if community == "" {
		return nil, nil
	}
	last, err := findLastTerm(ctx, cases, community)
	if last.Term == 0 {
		return nil, err
	}
	return map[string]any{"term": last.Term + 1, "chooser": last.Chooser}, err
}

// proposeMeetings completes the rows of meetings that the user adds at a stage. It adds none, since they are optional.
func (ch *checker) proposeMeetings(_ context.Context, _ Records, h *history) error {
	var before Met
	if ch.form.Chooser == Representatives {
		before.Body = rules.Representatives
	}

	for i, m := range ch.form.Meetings {
		row := rowField("meetings", i)
		if i >= len(h.recorded.Meetings) {
			ch.propose(row+".about", ch.stage)
			ch.propose(row+".held", ch.today)
			if before.Body != "" {
				ch.propose(row+".body", before.Body)
			}
			if before.Eligible > 0 && cmp.Or(m.Body, before.Body) == before.Body {
				ch.propose(row+".eligible", before.Eligible)
			}
		}
		before = m
	}
	return nil
}

// proposeMethod proposes the mode and the seats of the last term. Without one it proposes the smallest lawful
// committee with one vice-chair, and no mode.
func (ch *checker) proposeMethod(ctx context.Context, r Records, h *history) error {
	last, err := findLastTerm(ctx, r, ch.form.Community)
	if err != nil {
		return err
	}

	if last.Mode == "" {
		last.Chairs, last.Vices = 1, 1
		last.Members = ch.figures["committee_least"] - last.Chairs - last.Vices
	} else {
		ch.propose("mode", last.Mode)
	}
	ch.propose("chairs", last.Chairs)
	ch.propose("vices", last.Vices)
	ch.propose("members", last.Members)
	return ch.proposeMeetings(ctx, r, h)
}

// proposeNominees proposes the first nominee, and completes the rows that the user adds. Lists go from the chair to the
// members, so a row gets the first office that still has too few nominees, and the nominator of the row above.
// The row that proposeSecretary fills passes on no nominator, because the user has not chosen it.
func (ch *checker) proposeNominees(ctx context.Context, r Records, h *history) error {
	contests := ch.form.offices()
	var nominator Nominator
	for i, p := range ch.form.entered {
		office := findShortOffice(contests)
		isAdded := i >= len(h.recorded.People)
		if isAdded && office != "" {
			ch.propose(rowField("people", i)+".office", office)
		}
		if isAdded && nominator != "" {
			ch.propose(rowField("people", i)+".by", nominator)
		}

		mayBeProposed := i == 0 && !ch.form.Partial && p.Office == rules.Chair && p.By == ByParty
		if !mayBeProposed {
			nominator = cmp.Or(p.By, nominator)
		}

		at := slices.IndexFunc(contests, func(c rules.Contest) bool { return c.Office == cmp.Or(p.Office, office) })
		if at >= 0 {
			contests[at].Candidates = append(contests[at].Candidates, p.Name)
		}
	}

	if len(ch.form.entered) > 0 {
		return ch.completeNominees(ctx, r, h)
	}
	return ch.proposeSecretary(ctx, r, h)
}

// findShortOffice returns the first office with too few candidates. If none has, it returns the last, and if there are
// no contests, "".
func findShortOffice(contests []rules.Contest) (office rules.Office) {
	for _, c := range contests {
		office = c.Office
		if c.Short() {
			break
		}
	}
	return office
}

// proposeSecretary begins an empty list of nominees with the Party secretary as the organisation's nominee for the
// chair (一肩挑). If there is a roll, it must have exactly one voter who is that person.
func (ch *checker) proposeSecretary(ctx context.Context, r Records, _ *history) error {
	if ch.form.Partial {
		return nil
	}
	party, err := r.PartyResult(ctx, ch.form.Community)
	if err != nil || party == nil {
		return err
	}

	voters, err := r.VotersOn(ctx, ch.number)
	if err != nil {
		return err
	}
	row := map[string]any{"name": party.Secretary, "office": rules.Chair, "by": ByParty}
	if voters == 0 {
		ch.propose("people", []map[string]any{row})
		return nil
	}

	lines, err := r.Bearers(ctx, ch.number, []string{party.Secretary})
	meant := slicex.Filter(lines, func(l elections.RollLine) bool {
		voter := elections.DescribeResident(l.Name, elections.Profile{No: l.No}, elections.IndexRoll(lines), party)
		return voter.Match.IsFound() && voter.IsSecretary
	})
	if len(meant) != 1 {
		return err
	}

	row["name"], row["no"] = meant[0].Name, meant[0].No
	if meant[0].Sex != "" {
		row["sex"] = meant[0].Sex
	}
	ch.propose("people", []map[string]any{row})
	return err
}

// proposeArrangements proposes the hours and the fixed stations of the last term, or else the usual hours and one
// station at the election committee's office. It also names the stations that the user adds.
func (ch *checker) proposeArrangements(ctx context.Context, r Records, _ *history) error {
	f := ch.form
	if ch.stage == Final.Name && f.Has(ArrangementsByTask) {
		return nil
	}
	ch.proposeStationCells()
	if f.Partial || (f.Hours != "" && len(f.Stations) > 0) {
		return nil
	}

	last, err := findLastTerm(ctx, r, f.Community)
	if f.Hours == "" {
		ch.propose("hours", cmp.Or(last.Hours, usualHours))
	}
	if len(f.Stations) > 0 {
		return err
	}

	rows := slicex.FilterMap(last.Stations, func(s Station) (map[string]any, bool) {
		return map[string]any{"name": s.Name, "place": s.Place}, s.Mobile == 0 && len(s.Voters) == 0
	})
	if len(rows) == 0 || f.Mode == rules.ResidentReps { // representatives vote at one meeting
		rows = []map[string]any{{"name": usualHallName}}
		if place := f.addressWithoutHours(); place != "" {
			rows[0]["place"] = place
		}
	}
	ch.propose("stations", rows)
	return err
}

// proposeStationCells proposes a name for each station, and the route and the reason of each mobile box. A row becomes
// a mobile box only when it gets voters, so its name is proposed anew with each check.
func (ch *checker) proposeStationCells() {
	var halls, boxes int
	for i, s := range ch.form.Stations {
		row := rowField("stations", i)
		switch {
		case s.Added:
		case s.Mobile > 0:
			boxes++
			ch.propose(row+".name", numberedName(usualBoxName, "第 %d 流动票箱", boxes))
			ch.propose(row+".place", usualBoxRoute)
			ch.propose(row+".why", usualBoxReason)
		default:
			halls++
			ch.propose(row+".name", numberedName(usualHallName, "第 %d 投票站", halls))
		}
	}
}

// numberedName returns first for the first of a kind, and format with the number for the others.
func numberedName(first, format string, n int) string {
	if n == 1 {
		return first
	}
	return fmt.Sprintf(format, n)
}
