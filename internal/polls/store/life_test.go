package store_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

const poll = "XW-YZ-2026-001"

func testPollCorrection(t *testing.T, b bundle) {
	ctx := t.Context()
	right := terms(poll)
	correct := func() ballot.Poll {
		require.NoError(t, b.CorrectPoll(ctx, right))
		p, err := b.Poll(ctx, poll)
		require.NoError(t, err)
		return p
	}
	lines, voters, total := estate(poll, 10)
	importRoll := func() int {
		v, err := b.AddRoll(ctx, poll, lines, version(lines, voters, total))
		require.NoError(t, err)
		return v.Version
	}
	checkRoll := func() error { return ballot.CheckPrecondition(ctx, b, poll, voting.OnRoll, opens) }
	require.NoError(t, b.PreparePoll(ctx, right))
	require.Equal(t, 1, importRoll())

	right.Question = "是否同意改造？"
	require.Equal(t, right, correct().Terms)
	require.NoError(t, checkRoll())

	right.Options.ExcludeParking = !right.Options.ExcludeParking
	correct()
	correct()
	storetest.Refused(t, checkRoll(), ballot.CodeRoll)
	require.Equal(t, 2, importRoll(), "the same lines are a new version")
	require.Equal(t, 2, importRoll())
	require.NoError(t, checkRoll())

	require.NoError(t, freeze(t, b, poll, 2, voters))
	frozen := right.Options
	right.Options.ExcludeParking = !right.Options.ExcludeParking
	require.Equal(t, frozen, correct().Options)

	require.NoError(t, b.AnnouncePoll(ctx, poll, opens, closes))
	want := correct().Terms
	right.Title = "屋面改造"
	right.Question = "是否反对改造？"
	right.Hidden = !right.Hidden
	want.Title = right.Title
	require.Equal(t, want, correct().Terms)
}

func testPollLife(t *testing.T, bundle bundle) {
	ctx := t.Context()
	_, err := bundle.Poll(ctx, poll)
	storetest.Refused(t, err, ballot.CodePoll)
	storetest.Refused(t, bundle.OpenPoll(ctx, poll, opens, closes), ballot.CodePoll)

	require.NoError(t, bundle.PreparePoll(ctx, terms(poll)))
	require.NoError(t, bundle.PreparePoll(ctx, terms(poll)), "the same terms again")
	other := terms(poll)
	other.Hidden = true
	storetest.Refused(t, bundle.PreparePoll(ctx, other), ballot.CodeTerms)
	storetest.Refused(t, bundle.OpenPoll(ctx, poll, opens, closes), ballot.CodeRoll)
	former := codeOnlyTerms("XW-YZ-2026-002") // its notice follows the roll
	require.NoError(t, bundle.PreparePoll(ctx, former))
	storetest.Refused(t, bundle.AnnouncePoll(ctx, former.Number, opens, closes), ballot.CodeRoll)
	_, err = bundle.ClosePoll(ctx, poll, at(closes))
	storetest.Refused(t, err, ballot.CodeNotOpen)

	frozenPoll(t, bundle, terms(poll), 10)
	storetest.Refused(t, bundle.OpenPoll(ctx, poll, closes, opens), ballot.CodeTerms)
	storetest.Refused(t, bundle.ExtendPoll(ctx, poll, 1, closes), ballot.CodeNotOpen)
	storetest.Refused(t, bundle.AnnouncePoll(ctx, poll, closes, opens), ballot.CodeTerms)
	require.NoError(t, bundle.AnnouncePoll(ctx, poll, opens, closes))
	announced, err := bundle.Poll(ctx, poll)
	require.NoError(t, err)
	require.Equal(t, ballot.Preparing, announced.State, "announced is not open")
	require.True(t, announced.Opens.Equal(opens) && announced.Closes.Equal(closes))
	for range 2 {
		require.NoError(t, bundle.OpenPoll(ctx, poll, opens, closes))
		require.NoError(t, bundle.AnnouncePoll(ctx, poll, opens, closes), "a retry that comes late changes nothing")
	}
	storetest.Refused(t, bundle.AnnouncePoll(ctx, poll, opens, closes.Add(time.Hour)), ballot.CodeTerms)
	storetest.Refused(t, bundle.OpenPoll(ctx, poll, opens, closes.Add(time.Hour)), ballot.CodeTerms)
	thisPoll, err := bundle.Poll(ctx, poll)
	require.NoError(t, err)
	require.Equal(t, ballot.Open, thisPoll.State)
	require.False(t, thisPoll.HasFormerNotice(), "freezing the roll has stored today's privacy notice")
	require.NoError(t, bundle.PreparePoll(ctx, terms(poll)), "a late retry finds the same terms")
	thisPoll.Privacy = 0
	require.Equal(t, terms(poll), thisPoll.Terms)
	require.True(t, thisPoll.Opens.Equal(opens) && thisPoll.Closes.Equal(closes))
	require.EqualValues(t, 10, thisPoll.Voters)
	require.Equal(t, 1, thisPoll.Roll)

	storetest.Refused(t, bundle.ExtendPoll(ctx, poll, 1, closes), ballot.CodeTerms)
	storetest.Refused(t, bundle.ExtendPoll(ctx, poll, 2, closes.Add(time.Hour)), ballot.CodeTerms)
	later := closes.AddDate(0, 0, 10)
	require.NoError(t, bundle.ExtendPoll(ctx, poll, 1, later))
	require.NoError(t, bundle.ExtendPoll(ctx, poll, 1, later.AddDate(0, 0, 10)), "each extension is carried out once")
	require.NoError(t, bundle.OpenPoll(ctx, poll, opens, closes), "a retry that comes late changes nothing")
	thisPoll, err = bundle.Poll(ctx, poll)
	require.NoError(t, err)
	require.True(t, thisPoll.Closes.Equal(later))

	casts(t, bundle, web(poll, 1, ballot.Yes, "r1"))
	require.NoError(t, bundle.MarkSigned(ctx, poll, "0002", within))
	_, err = bundle.ClosePoll(ctx, poll, at(later.Add(-time.Microsecond)))
	storetest.Refused(t, err, ballot.CodeEarly)
	result := ballot.Result{Roll: 1, Leaves: 2, Root: "00", Fingerprint: "print", At: later}
	storetest.Refused(t, bundle.SaveResult(ctx, poll, result), ballot.CodeResult)
	first, err := bundle.ClosePoll(ctx, poll, at(later))
	require.NoError(t, err)
	again, err := bundle.ClosePoll(ctx, poll, at(later.Add(time.Hour)))
	require.NoError(t, err)
	require.Equal(t, first, again)
	require.Equal(t, ballot.Closed, first.State)
	require.EqualValues(t, 2, first.Leaves)
	totals := exact(t, bundle, poll)
	leaves, err := bundle.Leaves(ctx, poll, 1, 10)
	require.NoError(t, err)
	require.Equal(t, []ballot.LeafRow{{Index: 1, Text: ballot.CloseText(poll, totals, 1, later)}}, leaves)
	storetest.Refused(t, bundle.ExtendPoll(ctx, poll, 2, later.AddDate(0, 0, 10)), ballot.CodeOver)
	storetest.Refused(t, bundle.MarkSigned(ctx, poll, "0003", at(later)), ballot.CodeOver)

	for _, wrong := range []ballot.Result{{Roll: 2, Leaves: 2}, {Roll: 1, Leaves: 1}} {
		storetest.Refused(t, bundle.SaveResult(ctx, poll, wrong), ballot.CodeResult)
	}
	storetest.Refused(t, bundle.FinishPoll(ctx, poll), ballot.CodeResult)
	result.Totals = totals
	for range 2 {
		require.NoError(t, bundle.SaveResult(ctx, poll, result))
	}
	wrong := result
	wrong.Root = "01"
	storetest.Refused(t, bundle.SaveResult(ctx, poll, wrong), ballot.CodeResult)
	for range 2 {
		require.NoError(t, bundle.FinishPoll(ctx, poll))
	}
	storetest.Refused(t, bundle.VoidPoll(ctx, poll), ballot.CodeResult)
	thisPoll, err = bundle.Poll(ctx, poll)
	require.NoError(t, err)
	require.Equal(t, ballot.Final, thisPoll.State)
	require.Equal(t, result.Totals, thisPoll.Result.Totals)
	require.Equal(t, later.UTC(), thisPoll.Result.At)
}

func testPollLists(t *testing.T, b bundle) {
	ctx := t.Context()
	for i := range 3 {
		openPoll(t, b, terms(fmt.Sprintf("XW-YZ-2026-%03d", i+1)), 2)
	}
	foreign := terms("XW-YZ-2026-004")
	foreign.Unit = "XW-02"
	require.NoError(t, b.PreparePoll(ctx, foreign))
	for range 2 {
		require.NoError(t, b.VoidPoll(ctx, "XW-YZ-2026-002"))
	}
	_, err := cast(t, b, web("XW-YZ-2026-002", 1, ballot.Yes, "r"), within)
	storetest.Refused(t, err, ballot.CodeOver)
	_, err = b.ClosePoll(ctx, "XW-YZ-2026-002", at(closes))
	storetest.Refused(t, err, ballot.CodeOver)
	_, err = b.ClosePoll(ctx, "XW-YZ-2026-003", at(closes))
	require.NoError(t, err)

	open, err := b.OpenPolls(ctx)
	require.NoError(t, err)
	require.Equal(t, []string{"XW-YZ-2026-001", "XW-YZ-2026-003"}, open)
	own, err := b.PollsOf(ctx, "XW-01", 2)
	require.NoError(t, err)
	require.Len(t, own, 2)
	require.Equal(t, "XW-YZ-2026-003", own[0].Number)
	require.Equal(t, "XW-YZ-2026-002", own[1].Number)
}

func testPollRoll(t *testing.T, bundle bundle) {
	ctx := t.Context()
	require.NoError(t, bundle.PreparePoll(ctx, terms(poll)))
	lines, voters, total := estate(poll, 120)
	storetest.Refused(t, freeze(t, bundle, poll, 0, voters), ballot.CodeRoll)
	_, err := bundle.AddRoll(ctx, poll, nil, ballot.RollVersion{Fingerprint: "x"})
	storetest.Refused(t, err, ballot.CodeRoll)

	less, fewer, part := estate(poll, 119)
	v1, err := bundle.AddRoll(ctx, poll, less, version(less, fewer, part))
	require.NoError(t, err)
	require.Equal(t, 1, v1.Version)
	same, err := bundle.AddRoll(ctx, poll, less, version(less, fewer, part))
	require.NoError(t, err)
	require.Equal(t, v1.Version, same.Version, "a retry adds no version")
	v2, err := bundle.AddRoll(ctx, poll, lines, version(lines, voters, total))
	require.NoError(t, err)
	require.Equal(t, 2, v2.Version)
	require.Equal(t, len(lines), v2.Lines)
	versions, err := bundle.RollVersions(ctx, poll)
	require.NoError(t, err)
	require.Len(t, versions, 2)
	require.Equal(t, v2, versions[0])
	page, err := bundle.RollLines(ctx, poll, 0, lines[2].Code, 3)
	require.NoError(t, err)
	require.Equal(t, lines[3:6], page)
	old, err := bundle.RollLines(ctx, poll, 1, "", 1000)
	require.NoError(t, err)
	require.Len(t, old, len(less), "a correction leaves the version before as it was")

	// The voters must have been made from the newest version.
	storetest.Refused(t, freeze(t, bundle, poll, 2, nil), ballot.CodeRoll)
	storetest.Refused(t, freeze(t, bundle, poll, 2, fewer), ballot.CodeRoll)
	storetest.Refused(t, freeze(t, bundle, poll, 1, voters), ballot.CodeRoll) // a correction of a name changes no sum
	storetest.Refused(t, bundle.FreezeRoll(ctx, poll, 2, secret.Codes(poll, 119), each(voters)), ballot.CodeRoll)
	joined := slices.Clone(voters[1:]) // two voters are one, and all sums the same
	joined[0].Units, joined[0].Weight = slices.Concat(voters[0].Units, voters[1].Units), rules.Weight{
		Heads: 2,
		Area:  8000 + 8001,
	}
	storetest.Refused(t, bundle.FreezeRoll(ctx, poll, 2, secret.Codes(poll, 120), each(joined)), ballot.CodeRoll)
	for name, edit := range map[string]func(v *ballot.Voter){
		"another area":   func(v *ballot.Voter) { v.Weight.Area++ },
		"a unit more":    func(v *ballot.Voter) { v.Units = append(v.Units, "9-9999-0") },
		"a unit twice":   func(v *ballot.Voter) { v.Units[1] = voters[0].Key },
		"a unit missing": func(v *ballot.Voter) { v.Units = v.Units[:1] },
		"a number twice": func(v *ballot.Voter) { v.No = voters[0].No },
		"a pseudonym":    func(v *ballot.Voter) { v.Pseudonym = voters[0].Pseudonym },
		"no head":        func(v *ballot.Voter) { v.Weight.Heads = 0 },
	} {
		_, wrong, _ := estate(poll, 120)
		edit(&wrong[2])
		err := freeze(t, bundle, poll, 2, wrong)
		require.Error(t, err, name)
		storetest.Refused(t, err, ballot.CodeRoll)
	}

	_, err = bundle.AddObjection(ctx, poll, ballot.Objection{About: "result", Who: "示例-钱", Text: "早了"})
	storetest.Refused(t, err, ballot.CodeResult)
	o, err := bundle.AddObjection(ctx, poll, ballot.Objection{
		About: "roll",
		Who:   "示例-钱",
		Line:  lines[0].Code,
		Text:  "面积不对",
		At:    storetest.Now,
	})
	require.NoError(t, err)
	storetest.Refused(t, freeze(t, bundle, poll, 2, voters), ballot.CodeObjection)
	answered := storetest.Now.AddDate(0, 0, 1)
	o.Answer = "登记簿为准"
	o.Answered = &answered
	o.By = reader1.Name
	require.NoError(t, bundle.AnswerObjection(ctx, poll, o))
	p, err := bundle.Poll(ctx, poll)
	require.NoError(t, err)
	require.False(t, p.Frozen)
	broken := func(yield func(ballot.Voter, error) bool) {
		for _, v := range voters[:119] {
			if !yield(v, nil) {
				return
			}
		}
		yield(ballot.Voter{}, errors.New("the roll cannot be read"))
	}
	before := storetest.Dump(t, bundle.Bundle, pollTables...)
	require.ErrorContains(t, bundle.FreezeRoll(ctx, poll, 2, secret.Codes(poll, 120), broken), "cannot be read")
	storetest.SameDump(t, before, storetest.Dump(t, bundle.Bundle, pollTables...))
	shuffled := slices.Clone(voters)
	slices.Reverse(shuffled)
	for range 2 {
		require.NoError(t, freeze(t, bundle, poll, 2, shuffled))
	}
	require.NoError(t, freeze(t, bundle, poll, 1, fewer), "a frozen roll stays as it is")
	_, err = bundle.AddRoll(ctx, poll, less, version(less, fewer, part))
	storetest.Refused(t, err, ballot.CodeRoll)
	late := ballot.Objection{ID: "late", About: "roll", Who: "示例-钱", Text: "晚了", At: storetest.Now}
	for range 2 {
		kept, err := bundle.AddObjection(ctx, poll, late)
		require.NoError(t, err)
		require.Equal(t, "result", kept.About, "a frozen roll cannot change, and the result still can")
	}
	require.Equal(t, total, exact(t, bundle, poll).All)
}

// testPollNobody: a roll of which every line is excluded has nobody to vote.
func testPollNobody(t *testing.T, b bundle) {
	require.NoError(t, b.PreparePoll(t.Context(), terms(poll)))
	lines, _, _ := estate(poll, 2)
	_, err := b.AddRoll(t.Context(), poll, lines, ballot.RollVersion{
		Fingerprint: "f",
		Excluded:    len(lines),
		At:          storetest.Now,
	})
	require.NoError(t, err)
	storetest.Refused(t, freeze(t, b, poll, 1, nil), ballot.CodeRoll)
}

// testPollOrder reads a roll as somebody walks, and one that was stored before places were in the order of its codes.
func testPollOrder(t *testing.T, b bundle) {
	ctx := t.Context()
	require.NoError(t, b.PreparePoll(ctx, terms(poll)))
	var lines []ballot.Line
	for _, building := range []string{"10", "2", "1"} {
		for _, room := range []string{"1001", "901"} {
			lines = append(lines, ballot.Line{
				Code:     building + "-" + room,
				Building: building,
				Room:     room,
				Owners:   []ballot.Owner{{Name: "示例-甲"}},
			})
		}
	}

	_, err := b.AddRoll(ctx, poll, lines, version(lines, nil, rules.Weight{}))
	require.NoError(t, err)
	codes := func(after string, limit int) (list []string) {
		page, err := b.RollLines(ctx, poll, 0, after, limit)
		require.NoError(t, err)
		for _, l := range page {
			list = append(list, l.Code)
		}
		return list
	}
	require.Equal(t, []string{"1-901", "1-1001", "2-901", "2-1001", "10-901", "10-1001"}, codes("", 10))
	require.Equal(t, []string{"2-901", "2-1001"}, codes("1-1001", 2))

	_, err = b.Raw(t).ExecContext(ctx, "UPDATE poll_lines SET place = 0")
	require.NoError(t, err)
	require.Equal(t, []string{"1-1001", "1-901", "10-1001", "10-901", "2-1001", "2-901"}, codes("", 10))
	require.Equal(t, []string{"10-901", "2-1001"}, codes("10-1001", 2))
}

func testPollVoters(t *testing.T, b bundle) {
	ctx := t.Context()
	openPoll(t, b, terms(poll), 120)
	openPoll(t, b, terms("XW-YZ-2026-002"), 5)
	_, voters, _ := estate(poll, 120)
	v, err := b.Voter(ctx, poll, "0003")
	require.NoError(t, err)
	require.Equal(t, voters[2], v)
	require.Len(t, v.Units, 2)
	for _, of := range []string{poll, "XW-YZ-2026-002"} {
		number, no, err := b.VoterByCode(ctx, ballot.CodeHash(secret.Code(of, "0003")))
		require.NoError(t, err)
		require.Equal(t, []string{of, "0003"}, []string{number, no})
	}
	_, err = b.Voter(ctx, poll, "9999")
	storetest.Refused(t, err, ballot.CodeVoter)
	for _, hash := range []ballot.Digest{{}, ballot.CodeHash(""), ballot.CodeHash(secret.Code(poll, "0121"))} {
		_, _, err = b.VoterByCode(ctx, hash)
		storetest.Refused(t, err, ballot.CodeCode)
	}

	require.NoError(t, b.MarkSigned(ctx, poll, "0004", within))
	masked, err := b.MaskedVoters(ctx, poll, "0002", 2)
	require.NoError(t, err)
	show := func(v ballot.Voter, signed bool) ballot.MaskedVoter {
		return ballot.MaskedVoter{
			No:        v.No,
			Pseudonym: v.Pseudonym,
			Masked:    v.Masked,
			Building:  v.Building,
			Weight:    v.Weight,
			Signed:    signed,
		}
	}
	require.Equal(t, []ballot.MaskedVoter{show(voters[2], false), show(voters[3], true)}, masked)

	casts(t, b, web(poll, 52, ballot.Yes, "r"))
	numbers := func(f ballot.VoterFilter, after string, limit int) string {
		t.Helper()
		list, err := b.Voters(ctx, poll, f, after, limit)
		require.NoError(t, err)
		text := ""
		for _, v := range list {
			text += v.No + " "
		}
		return text
	}
	require.Equal(t, "0051 0052 0053 ", numbers(ballot.VoterFilter{Building: "2"}, "", 3))
	require.Equal(t, "0051 0053 0054 ", numbers(ballot.VoterFilter{Building: "2", Silent: true}, "", 3))
	require.Equal(t, "0119 0120 ", numbers(ballot.VoterFilter{}, "0118", 10))
	require.Equal(t, "0117 ", numbers(ballot.VoterFilter{Text: "业主117"}, "", 10))
	require.Equal(t, "0003 ", numbers(ballot.VoterFilter{Text: "1-0003-1"}, "", 10))
	require.Empty(t, numbers(ballot.VoterFilter{Text: "%"}, "", 10), "a wildcard is a character")
}

// testPollBuildings finds the voters of a building although they came in no order, and those of another
// lie between them.
func testPollBuildings(t *testing.T, b bundle) {
	ctx := t.Context()
	lines, voters, total := estate(poll, 6)
	for i, building := range []string{"甲", "乙", "甲", "乙", "丙", "甲"} {
		voters[i].Building = building
	}

	// come back as they were sealed
	voters[0].Names, voters[1].Address = []string{"\"<𠮷&>\u2028\\"}, strings.Repeat("很长的住址", 200)
	require.NoError(t, b.PreparePoll(ctx, terms(poll)))
	_, err := b.AddRoll(ctx, poll, lines, version(lines, voters, total))
	require.NoError(t, err)
	require.NoError(t, freeze(t, b, poll, 1, []ballot.Voter{
		voters[2], voters[5], voters[3], voters[0], voters[4], voters[1],
	}))

	for building, want := range map[string][]ballot.Voter{
		"甲": {voters[0], voters[2], voters[5]}, "乙": {voters[1], voters[3]}, "丙": {voters[4]}, "丁": {},
	} {
		got, err := b.Voters(ctx, poll, ballot.VoterFilter{Building: building}, "", 10)
		require.NoError(t, err)
		require.Equal(t, want, got, building)
	}
}

func testPollKept(t *testing.T, bundle bundle) {
	ctx := t.Context()
	openPoll(t, bundle, terms(poll), 4)
	casts(t, bundle, web(poll, 1, ballot.Yes, "r1"))
	casts(t, bundle, web(poll, 2, ballot.No, "r2"))
	for _, size := range []int64{1, 2, 2} {
		require.NoError(t, bundle.AddCheckpoint(ctx, poll, ballot.Checkpoint{
			Size: size,
			Root: fmt.Sprint(size),
			Note: "n",
			At:   opens,
		}))
	}
	require.Error(t, bundle.AddCheckpoint(ctx, poll, ballot.Checkpoint{Size: 2, Root: "other", Note: "n", At: opens}))
	require.Error(t, bundle.AddCheckpoint(ctx, poll, ballot.Checkpoint{Size: 3, Root: "3", Note: "n", At: opens}))
	points, err := bundle.Checkpoints(ctx, poll)
	require.NoError(t, err)
	require.Equal(t, []ballot.Checkpoint{
		{Size: 1, Root: "1", Note: "n", At: opens.UTC()}, {Size: 2, Root: "2", Note: "n", At: opens.UTC()},
	}, points)
	last, err := bundle.LastCheckpoints(ctx, poll, 1)
	require.NoError(t, err)
	require.Equal(t, points[1:], last)
	last, err = bundle.LastCheckpoints(ctx, poll, 3)
	require.NoError(t, err)
	require.Equal(t, []ballot.Checkpoint{points[1], points[0]}, last)

	object := ballot.Objection{About: "result", Who: "示例-钱", Text: "再数一遍", At: closes}
	first, err := bundle.AddObjection(ctx, poll, object)
	require.NoError(t, err, "the count need not have been made")
	_, err = bundle.ClosePoll(ctx, poll, at(closes))
	require.NoError(t, err)
	require.NoError(t, bundle.SaveResult(ctx, poll, ballot.Result{Roll: 1, Leaves: 3, At: closes}))
	for _, wrong := range []ballot.Objection{
		{About: "all", Who: "a", Text: "b"},
		{About: "result", Text: "b"},
		{About: "result", Who: "a"},
	} {
		_, err = bundle.AddObjection(ctx, poll, wrong)
		storetest.Refused(t, err, ballot.CodeObjection)
	}
	object.ID = "own"
	for range 2 {
		second, err := bundle.AddObjection(ctx, poll, object)
		require.NoError(t, err)
		require.Equal(t, "own", second.ID)
	}
	changed := object
	changed.Text = "不同"
	_, err = bundle.AddObjection(ctx, poll, changed)
	storetest.Refused(t, err, ballot.CodeAgain)

	when := closes.Add(time.Hour)
	answer := ballot.Objection{ID: first.ID, Answer: "已复核", Upheld: true, Answered: &when, By: reader1.Name}
	for range 2 {
		require.NoError(t, bundle.AnswerObjection(ctx, poll, answer))
	}
	answer.Upheld = false
	storetest.Refused(t, bundle.AnswerObjection(ctx, poll, answer), ballot.CodeObjection)
	answer.ID = "none"
	storetest.Refused(t, bundle.AnswerObjection(ctx, poll, answer), ballot.CodeObjection)
	list, err := bundle.Objections(ctx, poll, "result")
	require.NoError(t, err)
	require.Len(t, list, 2)
	require.Equal(t, first.ID, list[0].ID)
	require.True(t, list[0].Upheld && list[0].Answered.Equal(when))
	require.Nil(t, list[1].Answered)
	list, err = bundle.Objections(ctx, poll, "roll")
	require.NoError(t, err)
	require.Empty(t, list)

	dispute := ballot.Objection{ID: "dispute", Who: "示例-梅", Text: "有异议", Answer: "报街道", By: "系统", At: when}
	for range 2 {
		require.NoError(t, bundle.AddUpheldObjection(ctx, poll, dispute))
	}
	answer.ID = dispute.ID
	storetest.Refused(t, bundle.AnswerObjection(ctx, poll, answer), ballot.CodeObjection)
	list, err = bundle.Objections(ctx, poll, "result")
	require.NoError(t, err)
	require.Len(t, list, 3)
	require.True(t, list[2].Upheld)

	require.NoError(t, bundle.FinishPoll(ctx, poll))
	for about, code := range map[string]string{"roll": ballot.CodeRoll, "result": ballot.CodeResult} {
		_, err = bundle.AddObjection(ctx, poll, ballot.Objection{About: about, Who: "示例-钱", Text: "晚了"})
		storetest.Refused(t, err, code)
	}
}
