package count

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// hallAndBox has 100 voters, of whom three may use the mobile box.
func hallAndBox(t *testing.T) Ballot {
	t.Helper()
	return Ballot{
		Election: election(t, rules.AllVoters, 100, 1, "甲", "乙"),
		Stations: []elections.Station{{Name: "会场"}, {Name: "东箱", Mobile: 3}},
	}
}

func withBox(hall rules.CountSheet, papers int64) Entry {
	line := BoxPapers{Station: "东箱", Issued: papers, Returned: papers}
	return Entry{Count: hall, Boxes: []MixedBox{{BoxPapers: line}}}
}

// enterAtHall returns the hall's sheet with each entry made by another person.
func enterAtHall(t *testing.T, b Ballot, entries ...Entry) []Sheet {
	t.Helper()
	s := Sheet{Station: "会场"}
	for i, e := range entries {
		e.By = string(rune('a' + i))
		e, err := b.Accept("会场", e, nil)
		require.NoError(t, err)
		s, err = s.Enter(e)
		require.NoError(t, err)
	}
	return []Sheet{s}
}

func TestMixedBoxesAreCountedOnOneSheet(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	e := withBox(counted(70, 70, map[string]int64{"甲": 72, "乙": 1}), 3)
	sheets := b.AddMixedBoxes(enterAtHall(t, b, e, e))

	r, err := b.Count(nil, sheets, nil)
	require.NoError(t, err)
	require.Equal(t, counted(73, 73, map[string]int64{"甲": 72, "乙": 1}), r.Sheet)
	require.Empty(t, r.Doubts)
	require.Equal(t, []rules.CountSheet{r.Sheet}, b.CountedSheets(sheets))
	require.Equal(t, []string{"会场"}, b.Boxes(sheets, nil)[1].MixedWith)
	require.EqualValues(t, 3, b.Boxes(sheets, nil)[1].Issued)
	require.True(t, b.Boxes(sheets, nil)[1].Mobile)
}

func TestTheLinesOfMixedBoxesAreEnteredTwice(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	hall := counted(70, 70, map[string]int64{"甲": 70})

	for want, other := range map[string]Entry{"东箱 发出选票": withBox(hall, 2), "东箱 混合计票": {Count: hall}} {
		sheets := b.AddMixedBoxes(enterAtHall(t, b, withBox(hall, 0), other))
		require.ErrorContains(t, b.CheckReady(sheets), want)
		require.False(t, SheetAt(sheets, "东箱").Agreed())
	}
}

func TestAnOverfullBoxIsReportedButNotMixed(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	_, err := b.Accept("会场", withBox(counted(70, 70, map[string]int64{"甲": 74}), 4), nil)
	require.Equal(t, rules.CodeSheetVotes, code(t, err))

	e := withBox(counted(70, 70, map[string]int64{"甲": 36, "乙": 34}), 4)
	stored := enterAtHall(t, b, e, e)
	sheets := b.AddMixedBoxes(stored)
	r, err := b.Count(nil, sheets, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"东箱"}, r.Void)
	require.EqualValues(t, 70, r.Sheet.Returned)
	require.Empty(t, b.Boxes(sheets, nil)[1].MixedWith)
	_, effect := b.incidentNotes(nil, sheets)
	require.Equal(t, elections.VoidMayChange, effect)

	again := b.withDecision(elections.Decision{Measure: elections.Repoll, Stations: []string{"东箱"}})
	require.ErrorContains(t, again.CheckReady(again.AddMixedBoxes(stored)), "东箱尚未录入")
	b.Stations[1].Mobile = 4
	require.ErrorContains(t, b.CheckReady(b.AddMixedBoxes(stored)), "东箱尚未录入")
}

func TestMixedVotesDoNotCountOnceOneOfTheirBoxesIsExcluded(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	e := withBox(counted(70, 70, map[string]int64{"甲": 73}), 3)
	stored := enterAtHall(t, b, e, e)

	smaller := hallAndBox(t)
	smaller.Stations[1].Mobile = 2
	for _, changed := range []Ballot{
		smaller,
		b.withDecision(elections.Decision{Measure: elections.VoidBox, Stations: []string{"东箱"}}),
		b.withDecision(elections.Decision{Measure: elections.Repoll, Stations: []string{"东箱"}}),
	} {
		require.Equal(t, CodeMixed, code(t, changed.CheckReady(changed.AddMixedBoxes(stored))))
	}

	withoutHall := b.withDecision(elections.Decision{Measure: elections.VoidBox, Stations: []string{"会场"}})
	require.ErrorContains(t, withoutHall.CheckReady(withoutHall.AddMixedBoxes(stored)), "东箱尚未录入")
}

func TestNoBoxIsEnteredTwice(t *testing.T) {
	t.Parallel()
	b := hallAndBox(t)
	b.Stations = append(b.Stations, elections.Station{Name: "二站"})
	votes := counted(3, 3, map[string]int64{"甲": 3})
	mixed := b.AddMixedBoxes(enterAtHall(t, b, withBox(votes, 3)))
	with := func(lines ...BoxPapers) Entry {
		e := Entry{Count: votes}
		for _, line := range lines {
			e.Boxes = append(e.Boxes, MixedBox{BoxPapers: line})
		}
		return e
	}
	box, hall := BoxPapers{Station: "东箱"}, BoxPapers{Station: "会场"}
	unsigned := BoxPapers{Station: "东箱", Issued: 3, SignedIn: 2}

	for name, c := range map[string]struct {
		station string
		entry   Entry
		sheets  []Sheet
		code    string
	}{
		"alone after mixing":   {"东箱", with(), mixed, CodeMixed},
		"mixed twice":          {"二站", with(box), mixed, CodeMixed},
		"a host mixed":         {"二站", with(hall), mixed, CodeMixed},
		"mixed after agreeing": {"会场", with(box), []Sheet{agreed(t, "东箱", votes)}, CodeMixed},
		"two lines":            {"会场", with(box, box), nil, CodeMixed},
		"with itself":          {"会场", with(hall), nil, CodeMixed},
		"a mobile host":        {"东箱", with(hall), nil, CodeMixed},
		"an unknown box":       {"会场", with(BoxPapers{Station: "西箱"}), nil, CodeStation},
		"too few signatures":   {"会场", with(unsigned), nil, rules.CodeSheetIssued},
		"a negative number":    {"会场", withBox(counted(-1, -1, nil), 3), nil, rules.CodeSheetNumber},
	} {
		_, err := b.Accept(c.station, c.entry, c.sheets)
		require.Equal(t, c.code, code(t, err), name)
	}

	void := b.withDecision(elections.Decision{Measure: elections.VoidBox, Stations: []string{"东箱"}})
	require.Equal(t, CodeVoid, code(t, void.CheckBoxes("会场", with(box), nil)))
}

func TestVotesAreWithheldWhereThoseOfAMobileBoxWouldFollow(t *testing.T) {
	t.Parallel()
	hall := counted(70, 70, nil)
	alone := Reading{Station: "会场", Entry: Entry{Count: hall}}
	mixed := Reading{Station: "会场", Entry: withBox(hall, 3)}
	box := func(papers int64) Reading {
		return Reading{Station: "东箱", Entry: Entry{Count: counted(papers, papers, nil)}}
	}

	for name, c := range map[string]struct {
		readings []Reading
		withheld bool
	}{
		"mixed":             {[]Reading{mixed, mixed}, false},
		"an unused box":     {[]Reading{alone, box(0)}, false},
		"counted alone":     {[]Reading{alone, box(3)}, true},
		"not yet reported":  {[]Reading{alone}, true},
		"once without it":   {[]Reading{alone, mixed}, true},
		"once on its own":   {[]Reading{box(3), mixed}, true},
		"mixed with nobody": {[]Reading{{Station: "会场", Entry: withBox(counted(0, 0, nil), 3)}}, true},
	} {
		require.Equal(t, c.withheld, hallAndBox(t).WithholdsVotes(c.readings), name)
	}
	require.False(t, ballotOfOneSeat(t).WithholdsVotes([]Reading{alone}))
}

func TestNoDoubtHasVotesBesideAMobileBoxThatWasCountedAlone(t *testing.T) {
	t.Parallel()
	r, err := hallAndBox(t).Count(nil, []Sheet{
		agreed(t, "会场", counted(70, 70, map[string]int64{"甲": 60})),
		agreed(t, "东箱", counted(3, 3, map[string]int64{"甲": 3})),
	}, nil)

	require.NoError(t, err)
	require.Equal(t, []elections.Questioned{{Station: "会场", Doubts: []string{"各栏的票数须核对"}}}, r.Doubts)
}

func TestAttendanceIsEnoughWithoutAQuorum(t *testing.T) {
	t.Parallel()
	b := Ballot{
		Election: election(t, rules.ResidentReps, 60, 1, "甲", "乙"),
		Stations: []elections.Station{{Name: "会场"}},
	}

	for _, papers := range []rules.CountSheet{{Issued: 40, Returned: 40}, {SignedIn: 40}} {
		sheets := enterAtHall(t, b, Entry{Count: papers}, Entry{Count: papers})
		r, err := b.Count(nil, sheets, nil)
		require.NoError(t, err)
		require.Equal(t, rules.ElectionTooFew, r.Result.State)
		require.Empty(t, r.Doubts)
		require.Empty(t, r.Sheet.Offices)
	}

	_, err := b.Accept("会场", Entry{Count: rules.CountSheet{Issued: 41, Returned: 41}}, nil)
	require.Equal(t, rules.CodeSheetOffices, code(t, err))
	few := Entry{Count: rules.CountSheet{Issued: 40, Returned: 40}}
	_, err = hallAndBox(t).Accept("会场", few, nil)
	require.Equal(t, rules.CodeSheetOffices, code(t, err), "another box may make up the quorum")

	sheets := enterAtHall(t, b, few, few)
	b.Election.Voters = 59
	require.Equal(t, CodeUncounted, code(t, b.CheckReady(sheets)))
}
