package stores

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// people is everything that a store says of who is on two rolls, and whom it finds.
type people struct {
	Lines      []ballot.Line
	Voters     []ballot.Voter
	Found      []ballot.Voter
	Objections []ballot.Objection
	Papers     map[int]ballot.Papers
	Sheets     []ballot.PaperBallot
	Electors   []electorate.Elector
	Elected    []electorate.Elector // found by a part of their homes
	Namesakes  []elections.RollLine
	Appeals    []electorate.Appeal
	Supplier   bidding.Supplier
}

const (
	voteOf       = "XW-BJ-2026-009"
	electorateOf = "XW-XJ-2026-009"
)

// saveRolls brings a roll of a vote and one of an election, the latter in two versions.
func saveRolls(t *testing.T, bundle bundle) {
	t.Helper()
	ctx := t.Context()
	lines := make([]ballot.Line, 600) // more than one statement has
	for i := range lines {
		lines[i] = ballot.Line{
			Code:      fmt.Sprintf("1-%d", 1000+i),
			Building:  "1",
			Room:      fmt.Sprint(1000 + i),
			Use:       rules.Residential,
			Area:      8000,
			Delivered: true,
			Owners:    []ballot.Owner{{Name: fmt.Sprintf("示例-户主%d", i), ID: fmt.Sprintf("99010********%04d", i)}},
			Contact:   fmt.Sprintf("1990000%04d", i),
		}
	}
	options := rules.RollOptions{Counting: rules.ByOwner, BuyerKey: rules.ExactSet}
	count, err := ballot.CountVoters(lines, options)
	require.NoError(t, err)
	require.NoError(t, bundle.PreparePoll(ctx, ballot.Terms{
		Number:   voteOf,
		District: "XW",
		Unit:     "XW-01",
		Options:  options,
		Proxies:  1,
	}))
	_, err = bundle.AddRoll(ctx, voteOf, lines, ballot.RollVersion{
		Fingerprint: "f",
		Voters:      count.Voters,
		Total:       count.Total,
		At:          storetest.Now,
	})
	require.NoError(t, err)
	o, err := bundle.AddObjection(ctx, voteOf, ballot.Objection{
		About: "roll",
		Who:   "示例-户主3",
		Text:  "面积不对",
		At:    storetest.Now,
	})
	require.NoError(t, err)
	answered := storetest.Now
	o.Answer = "已核对"
	o.Answered = &answered
	o.By = "示例-李四"
	require.NoError(t, bundle.AnswerObjection(ctx, voteOf, o))
	frozen, err := (&pollactivities.Activities{Store: bundle, Secret: ballot.Secret{1}}).FreezeRoll(ctx, voteOf)
	require.NoError(t, err)
	require.Empty(t, frozen.Why)
	require.NoError(t, bundle.OpenPoll(ctx, voteOf, storetest.Now, storetest.Now.AddDate(0, 0, 9)))
	clock := func(time.Time) time.Time { return storetest.Now.Add(time.Hour) }
	accepted := bundle.Cast(ctx, []ballot.Cast{
		{Number: voteOf, Voter: "0001", Choice: ballot.Yes, Channel: ballot.Web, Request: "r1", Proxy: "示例-户主9"},
	}, clock)
	require.NoError(t, accepted[0].Err)
	_, _, err = bundle.EnterPaper(ctx, ballot.Cast{
		Number:  voteOf,
		Voter:   "0002",
		Choice:  ballot.No,
		Request: "r2",
		By:      procedure.Actor{User: "li", Name: "示例-户主8"},
	}, clock)
	require.NoError(t, err)

	require.NoError(t, bundle.AddSupplier(ctx, bidding.Supplier{
		ID:      "s1",
		Code:    "91",
		Name:    "示例-公司",
		Contact: "示例-户主7",
		Phone:   "19900000007",
	}, "hash"))

	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	v := electorate.Edition{Why: "导入", By: "示例-池选", At: storetest.Now}
	_, err = bundle.BringElectorate(ctx, electorateOf, at, electionstest.Voters(1, 600), v)
	require.NoError(t, err)
	_, err = bundle.CorrectElectorate(ctx, electorateOf, []string{"00007"}, electionstest.Voters(700, 700), v)
	require.NoError(t, err)
	_, err = bundle.AddRollObjection(ctx, electorateOf, electorate.Appeal{
		ID:   "o1",
		Who:  "示例-吴四",
		Text: "漏了我",
		At:   storetest.Now,
		Due:  "2026-11-05",
	})
	require.NoError(t, err)
}

// read gives what a store says of them.
func (p *people) read(ctx context.Context, b bundle) (err error) {
	for _, ask := range []func() error{
		func() error { p.Lines, err = b.RollLines(ctx, voteOf, 0, "", 1000); return err },
		func() error { p.Voters, err = b.Voters(ctx, voteOf, ballot.VoterFilter{}, "", 1000); return err },
		func() error {
			p.Found, err = b.Voters(ctx, voteOf, ballot.VoterFilter{Text: "户主59"}, "0100", 1000)
			return err
		},
		func() error { p.Objections, err = b.Objections(ctx, voteOf, ""); return err },
		func() error { p.Supplier, _, err = b.SupplierByID(ctx, "s1"); return err },
		func() error { p.Papers, err = b.Papers(ctx, voteOf, "0001"); return err },
		func() error { p.Sheets, err = b.Sheets(ctx, voteOf, "", "", 10); return err },
		func() error {
			p.Electors, err = b.RollVoters(ctx, electorateOf, electorate.Filter{}, "", 1000)
			return err
		},
		func() error {
			p.Elected, err = b.RollVoters(ctx, electorateOf, electorate.Filter{Text: "7-101"}, "", 1000)
			return err
		},
		func() error {
			p.Namesakes, err = b.Namesakes(ctx, electorateOf, []string{"示例-选7", "示例-选8", "示例-选700"})
			return err
		},
		func() error { p.Appeals, err = b.RollObjections(ctx, electorateOf); return err },
	} {
		if err := ask(); err != nil {
			return err
		}
	}
	return nil
}

// unseal writes a roll as it was stored before its people were sealed.
func unseal(t *testing.T, b bundle, p people) {
	t.Helper()
	raw, err := b.Raw(t).BeginTx(t.Context(), nil)
	require.NoError(t, err)

	set := func(table, key string, body any) {
		text, err := db.Encode(body)
		require.NoError(t, err)
		done, err := raw.ExecContext(t.Context(), "UPDATE "+table+" SET body = '"+text+"' WHERE "+key)
		require.NoError(t, err)
		n, err := done.RowsAffected()
		require.NoError(t, err)
		require.Positive(t, n, key)
	}

	for _, l := range p.Lines {
		set("poll_lines", "code = '"+l.Code+"'", l)
	}
	for _, v := range p.Voters {
		set("poll_persons", "no = '"+v.No+"'", v)
	}

	set("poll_objections", "id = '1'", p.Objections[0])
	set("poll_sheets", "voter = '0002'", p.Sheets[0])
	for _, v := range append(slices.Clone(p.Electors), electionstest.Voters(1, 7)[6]) {
		set("electorate_voters", "no = '"+v.No+"'", v)
	}

	set("electorate_objections", "id = 'o1'", p.Appeals[0])
	for _, statement := range []string{
		"UPDATE poll_voters SET proxy = '示例-户主9' WHERE proxy <> ''",
		"UPDATE poll_leaves SET proxy = '示例-户主9' WHERE proxy <> ''",
		"UPDATE suppliers SET contact = '" + p.Supplier.Contact + "', phone = '" + p.Supplier.Phone + "', mail = ''",
		"UPDATE electorate_voters SET name = 'as it was written'",
		"DELETE FROM roll_texts",
		"INSERT INTO unsealed_rolls (roll) VALUES (''), ('suppliers'), ('" + voteOf + "'), ('" + electorateOf + "')",
	} {
		_, err := raw.ExecContext(t.Context(), statement)
		require.NoError(t, err)
	}

	require.NoError(t, raw.Commit())
}

var sealedTables = []string{
	"poll_lines", "poll_voters", "poll_leaves", "poll_sheets", "poll_persons", "poll_objections", "electorate_voters",
	"electorate_objections", "roll_texts", "suppliers",
}

// testRollsSealed: nobody on a roll can be read in the database, whoever has the key finds all of them by a part of a
// name or a home, and nobody else does. Rolls from before are sealed when the key comes; a program that ended on the
// way goes on with the rest.
func testRollsSealed(t *testing.T, bundle bundle) {
	ctx := t.Context()
	saveRolls(t, bundle)
	var first people
	require.NoError(t, first.read(ctx, bundle))
	require.Equal(t, "示例-户主590", first.Found[0].Names[0])
	require.Len(t, first.Found, 10)
	require.Equal(t, "示例-户主9", first.Papers[1].Proxy)
	require.Equal(t, "示例-户主8", first.Sheets[0].First.Name)
	require.Equal(t, "19900000000", first.Voters[0].Contact)
	require.Len(t, first.Elected, 59, "7, 17 … 597, without the one who was struck off")
	require.Len(t, first.Namesakes, 2, "without the one who was struck off")
	clear := func() (found []string) {
		for _, row := range storetest.Dump(t, bundle.Bundle, sealedTables...) {
			for _, text := range []string{"户主", "1990000", "示例-选", "吴四", "面积"} {
				if strings.Contains(row, text) {
					found = append(found, row)
					break
				}
			}
		}
		return found
	}
	require.Empty(t, clear())

	unseal(t, bundle, first)
	require.Len(t, clear(), 2*600+1+1+2+601+1+1, "the control")
	require.Error(t, (&people{}).read(ctx, bundle))
	require.NoError(t, storetest.OpenURL(t, bundle.URL).WipePlainText(ctx))
	require.Len(t, storetest.Dump(t, bundle.Bundle, "unsealed_rolls"), 4,
		"a program without the features leaves their rolls for a later one")
	// the program ends here
	storetest.Exec(t, bundle.Bundle, "UPDATE electorate_voters SET body = '{' || body WHERE no = '00600'")
	require.Error(t, bundle.EncryptWith(ctx, storetest.SealKey))
	require.Len(t, clear(), 601+1+1, "the vote is sealed, of the election nothing")
	storetest.Exec(t, bundle.Bundle, "UPDATE electorate_voters SET body = substr(body, 2) WHERE no = '00600'")
	for range 2 {
		require.NoError(t, bundle.EncryptWith(ctx, storetest.SealKey))
		require.NoError(t, bundle.WipePlainText(ctx))
		require.Empty(t, clear())
		var again people
		require.NoError(t, again.read(ctx, bundle))
		require.Equal(t, first, again)
	}
	second := ballot.Cast{
		Number:  voteOf,
		Voter:   "0003",
		Choice:  ballot.Yes,
		Channel: ballot.Web,
		Request: "r3",
		Proxy:   "示例 - 户主9",
	}
	storetest.Refused(t,
		bundle.Cast(ctx, []ballot.Cast{second}, func(time.Time) time.Time {
			return storetest.Now.Add(time.Hour)
		})[0].Err,
		ballot.CodeProxy,
	)

	require.NoError(t, bundle.EncryptWith(ctx, [32]byte{9}))
	require.ErrorContains(t, (&people{}).read(ctx, bundle), "another key")
}

// testSchemaGrows: statements that are prepared go on working when the next release adds columns.
func testSchemaGrows(t *testing.T, b bundle) {
	saveRolls(t, b)
	var before, after people
	require.NoError(t, before.read(t.Context(), b))
	for _, table := range append([]string{"polls"}, sealedTables...) {
		storetest.Exec(t, b.Bundle, "ALTER TABLE "+table+" ADD COLUMN later TEXT")
	}
	require.NoError(t, after.read(t.Context(), b))
	require.Equal(t, before, after)
}
