package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
)

// testElectorate: a voters' roll is brought, corrected person by person, found against those of other communities, and
// settled. Earlier versions stay, and nobody's number is given to another.
func testElectorate(t *testing.T, bundle bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	edition := electorate.Edition{Why: "导入", By: "示例-池选", At: storetest.Now.UTC()}
	none, err := bundle.Electorate(ctx, number)
	require.NoError(t, err)
	require.Zero(t, none)
	voters, err := bundle.SettleElectorate(ctx, number)
	require.NoError(t, err)
	require.Zero(t, voters, "an election without a roll")
	_, err = bundle.CorrectElectorate(ctx, number, []string{"00001"}, nil, edition)
	storetest.Refused(t, err, electorate.CodeNone)

	roll := electionstest.Voters(1, 1200) // more than one statement has
	for range 2 {
		first, err := bundle.BringElectorate(ctx, number, at, roll, edition)
		require.NoError(t, err)
		require.Equal(t, electorate.Edition{
			Version:     1,
			Fingerprint: electorate.Fingerprint(roll),
			Voters:      1200,
			Why:         "导入",
			By:          "示例-池选",
			At:          storetest.Now.UTC(),
		}, first, "told twice it is one")
	}
	groups, err := bundle.ElectorateGroups(ctx, number)
	require.NoError(t, err)
	require.Len(t, groups, 120)
	require.Equal(t, electorate.ResidentGroup{Name: "2组", Voters: 10}, groups[1])
	page, err := bundle.RollVoters(ctx, number, electorate.Filter{Group: "2组"}, "00011", 3)
	require.NoError(t, err)
	require.Equal(t, roll[11:14], page)
	page, err = bundle.RollVoters(ctx, number, electorate.Filter{Text: "选1200"}, "", 3)
	require.NoError(t, err)
	require.Equal(t, roll[1199:], page)
	page, err = bundle.RollVoters(ctx, number, electorate.Filter{Text: "选　12 00"}, "", 3)
	require.NoError(t, err)
	require.Equal(t, roll[1199:], page, "spaces make no difference")

	namesakes, err := bundle.Namesakes(ctx, number, []string{"示例-选7", "示例 - 选7（1组）", "示例-某人"})
	require.NoError(t, err)
	require.Equal(t, []elections.RollLine{
		{No: roll[6].No, Name: "示例-选7", Group: roll[6].Group, Home: roll[6].Home, ID: roll[6].ID},
	}, namesakes)

	edition.Why = "更正"
	more := electionstest.Voters(2000, 2000)
	_, err = bundle.CorrectElectorate(ctx, number, []string{"09999"}, nil, edition)
	storetest.Refused(t, err, electorate.CodeNone)
	_, err = bundle.CorrectElectorate(ctx, number, nil, electionstest.Voters(5, 5), edition)
	storetest.Refused(t, err, electorate.CodePerson)
	_, err = bundle.CorrectElectorate(ctx, number, nil,
		append(electionstest.Voters(3000, 3000), electionstest.Voters(3000, 3000)...), edition)
	storetest.Refused(t, err, electorate.CodePerson)
	second, err := bundle.CorrectElectorate(ctx, number, []string{"00001", "01200"}, more, edition)
	require.NoError(t, err)
	require.Equal(t, [2]int{2, 1199}, [2]int{second.Version, second.Voters})
	page, err = bundle.RollVoters(ctx, number, electorate.Filter{}, "01198", 9)
	require.NoError(t, err)
	require.Len(t, page, 2)
	require.Equal(t, "01201", page[1].No, "a number is never given twice")
	versions, err := bundle.ElectorateVersions(ctx, number)
	require.NoError(t, err)
	require.Equal(t, []string{"更正", "导入"}, []string{versions[0].Why, versions[1].Why})

	other := electorate.Place{District: "XW", Community: "0202", Day: "2026-12-06"}
	theirs := electionstest.Voters(3, 4)
	theirs[1].Number = "" // masked there
	_, err = bundle.BringElectorate(ctx, "XW-XJ-2026-002", other, theirs, edition)
	require.NoError(t, err)
	twice, err := electorate.FindDuplicates(ctx, bundle, number, at)
	require.NoError(t, err)
	require.Equal(t, []electorate.Twice{
		{No: "00003", Name: "示例-选3", Case: "XW-XJ-2026-002", Community: "0202"},
		{No: "00004", Name: "示例-选4", Case: "XW-XJ-2026-002", Community: "0202"},
	}, twice)
	storetest.Refused(t, electorate.Ready(ctx, bundle, number, at), electorate.CodeTwice)
	for _, elsewhere := range []electorate.Place{
		{District: "YZ", Community: "0202", Day: "2026-12-06"},
		{District: "XW", Community: "0202", Day: "2028-12-06"},
	} {
		found, err := bundle.OnRolls(ctx, "x", elsewhere, roll)
		require.NoError(t, err)
		require.Empty(t, found, "%+v", elsewhere)
	}
	_, err = bundle.CorrectElectorate(ctx, number, []string{"00003", "00004"}, nil, edition)
	require.NoError(t, err)
	require.NoError(t, electorate.Ready(ctx, bundle, number, at))

	o := electorate.Appeal{ID: "o1", Who: "示例-吴四", Text: "漏了我", At: storetest.Now.UTC(), Due: "2026-11-05"}
	for range 2 {
		_, err = bundle.AddRollObjection(ctx, number, o)
		require.NoError(t, err)
	}
	storetest.Refused(t, electorate.Ready(ctx, bundle, number, at), electorate.CodeObjection)
	answered := storetest.Now.UTC().Add(time.Hour)
	o.Answer = "已补登"
	o.Upheld = true
	o.By = "示例-池选"
	o.Answered = &answered
	for range 2 {
		require.NoError(t, bundle.AnswerRollObjection(ctx, number, o))
	}
	objections, err := bundle.RollObjections(ctx, number)
	require.NoError(t, err)
	require.Equal(t, []electorate.Appeal{o}, objections)
	o.Answer = "另一个答复"
	storetest.Refused(t, bundle.AnswerRollObjection(ctx, number, o), electorate.CodeObjection)
	require.NoError(t, electorate.Ready(ctx, bundle, number, at))

	voters, err = bundle.SettleElectorate(ctx, number)
	require.NoError(t, err)
	require.EqualValues(t, 1197, voters)
	_, err = bundle.BringElectorate(ctx, number, at, electionstest.Voters(1, 3), edition)
	storetest.Refused(t, err, electorate.CodeSettled)
	_, err = bundle.CorrectElectorate(ctx, number, []string{"00005"}, nil, edition)
	storetest.Refused(t, err, electorate.CodeSettled)
	_, err = bundle.AddRollObjection(ctx, number, electorate.Appeal{
		ID:   "o2",
		Who:  "某人",
		Text: "晚了",
		At:   storetest.Now.UTC(),
	})
	storetest.Refused(t, err, electorate.CodeSettled)
	require.NoError(t, bundle.ReopenElectorate(ctx, number))
	_, err = bundle.CorrectElectorate(ctx, number, nil, []electorate.Elector{
		{Name: "x\x00", Prints: electorate.Prints{Shown: "x"}},
	}, edition)
	storetest.Refused(t, err, db.CodeText)

	var both errgroup.Group // two people correct it at the same moment: nothing is lost
	for _, no := range []string{"00010", "00011"} {
		both.Go(func() error {
			_, err := bundle.CorrectElectorate(ctx, number, []string{no}, nil, edition)
			return err
		})
	}
	require.NoError(t, both.Wait())
	now, err := bundle.Electorate(ctx, number)
	require.NoError(t, err)
	require.Equal(t, 1195, now.Voters)
}

// testStruckVoters: whoever is struck off is listed with the reason until he is restored, also on a settled roll.
func testStruckVoters(t *testing.T, b bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	edition := func(why string) electorate.Edition {
		return electorate.Edition{Why: why, By: "示例-池选", At: storetest.Now.UTC(), BeforePoll: true}
	}
	listSince := func(version int) (all []electorate.Struck, lines []string) {
		all, err := b.StruckSince(ctx, number, version)
		require.NoError(t, err)
		for _, s := range all {
			lines = append(lines, s.No+" "+s.Why)
		}
		return all, lines
	}
	_, err := b.BringElectorate(ctx, number, at, electionstest.Voters(1, 5), edition("导入"))
	require.NoError(t, err)
	_, err = b.BringElectorate(ctx, number, at, electionstest.Voters(1, 4), edition("重新导入"))
	require.NoError(t, err)
	_, err = b.SettleElectorate(ctx, number)
	require.NoError(t, err)
	_, err = b.CorrectElectorate(ctx, number, []string{"00002"}, nil, edition("迁出"))
	require.NoError(t, err)
	_, lines := listSince(1)
	require.Equal(t, []string{"00005 重新导入", "00002 迁出"}, lines)
	struck, lines := listSince(2)
	require.Equal(t, []string{"00002 迁出"}, lines)

	back := []electorate.Elector{struck[0].Elector}
	restored, err := b.RestoreVoters(ctx, number, back, edition("申诉成立"))
	require.NoError(t, err)
	require.Equal(t, 4, restored.Voters)
	_, lines = listSince(1)
	require.Equal(t, []string{"00005 重新导入"}, lines)
	found, err := b.Namesakes(ctx, number, []string{back[0].Name})
	require.NoError(t, err)
	require.Equal(t, "00002", found[0].No, "he keeps his number")
	_, err = b.RestoreVoters(ctx, number, back, edition("申诉成立"))
	storetest.Refused(t, err, electorate.CodePerson)
}

// testDeferredVoters: deferred people are on no version of the roll, and stay until they are added or a table replaces
// them.
func testDeferredVoters(t *testing.T, b bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	people := electionstest.Voters(1, 5)
	requireDeferred := func(n int) {
		t.Helper()
		deferred, err := b.DeferredVoters(ctx, number)
		require.NoError(t, err)
		require.Len(t, deferred, n)
	}

	for _, deferred := range [][]electorate.Elector{people[4:], people[2:4]} {
		_, err := b.BringElectorate(ctx, number, at, people[:2], electorate.Edition{Deferred: deferred})
		require.NoError(t, err)
		requireDeferred(len(deferred))
	}

	edition, err := b.CorrectElectorate(ctx, number, nil, people[2:3], electorate.Edition{Deferred: people[3:]})
	require.NoError(t, err)
	require.Equal(t, 3, edition.Voters)
	requireDeferred(2)
	struck, err := b.StruckSince(ctx, number, 1)
	require.NoError(t, err)
	require.Empty(t, struck)
}

// testParticulars: a second import of the same voters replaces what is kept for candidates, and adds no version.
func testParticulars(t *testing.T, b bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	roll := electionstest.Voters(1, 2)
	names := []string{"家甲", "家乙", roll[0].Name}
	for _, housemate := range names[:2] {
		roll[0].Education = "学历" + housemate
		edition := electorate.Edition{At: storetest.Now, Housemates: []electorate.Elector{{Name: housemate}}}
		stored, err := b.BringElectorate(ctx, number, electorate.Place{Day: "2026-11-22"}, roll, edition)
		require.NoError(t, err)
		require.Equal(t, [2]int{1, 2}, [2]int{stored.Version, stored.Voters})

		bearers, err := b.Bearers(ctx, number, names)
		require.NoError(t, err)
		require.Equal(t, []elections.RollLine{{Name: housemate}, roll[0].Line()}, bearers)
	}

	voters, err := b.Namesakes(ctx, number, names[:2])
	require.NoError(t, err)
	require.Empty(t, voters)
	struck, err := b.StruckSince(ctx, number, 1)
	require.NoError(t, err)
	require.Empty(t, struck)
	found, err := electorate.Search(ctx, b, number, []string{"家乙"})
	require.NoError(t, err)
	require.Equal(t, []electorate.Pick{{Name: "家乙"}}, found[0].Exact)

	const repeat = "XW-XJ-2026-002"
	copying := electionactivities.Rolls{Store: b}
	require.NoError(t, copying.CopyElectorate(ctx, number, repeat, electorate.Place{}, "", storetest.Now))
	bearers, err := b.Bearers(ctx, repeat, names[:2])
	require.NoError(t, err)
	assert.Len(t, bearers, 1, "a repeated election keeps the housemates")

	for i, home := range []string{"9-901", ""} { // a namesake becomes a voter, and then the housemate
		added := electionstest.Voters(3+i, 4+i)[:1]
		added[0].Name, added[0].Home = "家乙", home
		_, err = b.CorrectElectorate(ctx, number, nil, added, electorate.Edition{At: storetest.Now})
		require.NoError(t, err)
		found, err = electorate.Search(ctx, b, number, []string{"家乙"})
		require.NoError(t, err)
		assert.Len(t, found[0].Exact, 2, home)
		assert.True(t, found[0].Exact[1].Namesake, home)
	}
}
