package elections

import (
	"context"
	"slices"
	"time"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// fakeCount stands for the count on paper, whose names and sheets the workflow never sees.
type fakeCount struct {
	missing int             // how often sheets are missing when somebody would end the count
	judged  []count.Judged  // one count after the other; the last one stays
	opened  []count.Opening // ballots
	aside   int             // how often sheets were set aside
	left    int64           // members of the committee, by the record
	fakeElectorate

	outcomeDiffers bool // a ballot that is counted again has another outcome, so later ballots do not stand
	chairIsNew     bool // the elected chair does not hold the director's post
}

// fakeElectorate stands for the voters' roll.
type fakeElectorate struct {
	twice int      // how often somebody stands on two rolls when objections end
	did   []string // what the workflow asked for

	challengedFrom int // from which look on, counting from 1, an objection is on record; 0: never
	looks          int
}

// countOf returns a copy of a script's count.
func countOf(s wt.Script) fakeCount {
	if s.Fake == nil {
		return fakeCount{}
	}
	return *s.Fake.(*fakeCount)
}

// editCount gives a script its own count and returns it, so that a change leaves related scripts alone.
func editCount(s *wt.Script) *fakeCount {
	own := countOf(*s)
	own.judged = slices.Clone(own.judged)
	s.Fake = &own
	return &own
}

func (f *fakeCount) OpenBallot(_ context.Context, o count.Opening) error {
	f.opened = append(f.opened, o)
	return nil
}

func (f *fakeCount) ReadyBallot(context.Context, string) (procedure.BlockReason, error) {
	if f.missing > 0 {
		f.missing--
		return procedure.BlockReason{Code: count.CodeSheets, Why: "中心会场还没有录入计票单。"}, nil
	}
	return procedure.BlockReason{}, nil
}

func (f *fakeCount) CountBallot(_ context.Context, o count.Opening) (count.Judged, error) {
	j := f.judged[0]
	if len(f.judged) > 1 {
		f.judged = f.judged[1:]
	}
	j.Ballot = o.N
	return j, nil
}

func (f *fakeElectorate) ReadyElectorate(context.Context, string, electorate.Place) (procedure.BlockReason, error) {
	if f.twice > 0 {
		f.twice--
		return procedure.BlockReason{Code: electorate.CodeTwice, Why: "有人同时在别的社区的选民名单上。"}, nil
	}
	return procedure.BlockReason{}, nil
}

func (f *fakeElectorate) ElectorateChanges(
	context.Context,
	string,
	time.Time,
	int64,
) (electionactivities.Changes, error) {
	return electionactivities.Changes{}, nil
}

func (f *fakeElectorate) IsElectorateUnchallenged(
	context.Context, string, electorate.Place, time.Time, int64,
) (bool, error) {
	f.looks++
	return f.challengedFrom == 0 || f.looks < f.challengedFrom, nil
}

func (f *fakeElectorate) SettleElectorate(context.Context, string) error {
	f.did = append(f.did, "settle")
	return nil
}

func (f *fakeElectorate) ReopenElectorate(context.Context, string) error {
	f.did = append(f.did, "reopen")
	return nil
}

func (f *fakeCount) RecountBallot(context.Context, string, int) error {
	f.aside++
	return nil
}

// Clone returns a copy for one play, which uses up its answers.
func (f *fakeCount) Clone() wt.Fake {
	clone := *f
	return &clone
}

func (f *fakeCount) DecideStations(context.Context, electionactivities.Deciding) error { return nil }

func (f *fakeCount) CancelBallot(context.Context, string, int) (bool, error) { return true, nil }

func (f *fakeCount) ReopenBallot(context.Context, string, int) error { return nil }

func (f *fakeCount) CorrectBallots(context.Context, string, map[string]int64) error { return nil }

func (f *fakeCount) RestoreLaterBallots(context.Context, string, int) (bool, error) {
	return !f.outcomeDiffers, nil
}

// CountMembers answers as for a committee that was elected elsewhere, unless the story says who is left.
func (f *fakeCount) CountMembers(context.Context, string) (elections.Remaining, error) {
	return elections.Remaining{Known: f.left > 0, Members: f.left}, nil
}

func (f *fakeElectorate) CopyElectorate(context.Context, string, string, electorate.Place, string, time.Time) error {
	f.did = append(f.did, "copy")
	return nil
}

// MoveElections finds one election that cannot be moved.
func (f *fakeCount) MoveElections(context.Context, string, procedure.Actor) ([]string, error) {
	return []string{"XW-XJ-2026-002 没有改成：已经到投票日"}, nil
}

// AnnulledElections finds none.
func (f *fakeCount) AnnulledElections(context.Context, []string) ([]electionactivities.Annulled, error) {
	return nil, nil
}

func (f *fakeCount) ReopenOrderedBallot(context.Context, string, int64, procedure.Actor) error {
	return nil
}

// IsChairAwaited answers as the story says.
func (f *fakeCount) IsChairAwaited(context.Context, string, string) (bool, error) {
	return f.chairIsNew, nil
}
