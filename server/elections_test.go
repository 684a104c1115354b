package server

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/calendar"
	"gongzhi/internal/count"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/departure"
	"gongzhi/rules"
)

const electionNumber = "XW-XJ-2026-001"

// electing is a world in which the residents of 槐荫 have voted, and nobody has entered a count sheet yet.
func electing(t *testing.T) *voting {
	t.Helper()
	v := newVoting(t)
	day, err := calendar.ParseDate("2026-11-22")
	require.NoError(t, err)
	form := election.Form{Community: "0101", Term: 7, Day: day, Chooser: election.Representatives, Mode: rules.AllVoters, Voters: 100,
		Chairs: 1, Members: 4, Stations: []election.Station{{Name: "第一投票站", Place: "居委会"}},
		People: []election.Person{{Name: "甲", Office: rules.Chair}, {Name: "乙", Office: rules.Chair}}}
	facts, err := form.Facts(calendar.Official(), "槐荫社区", "梧桐里街道")
	require.NoError(t, err)
	require.Equal(t, electionNumber, v.files(t, election.Kind, "XJ", form, facts))
	told := procedure.NewEvent(procedure.CaseCopied, monday, procedure.SystemEngine, "", procedure.Copied{Copy: electionNumber + ".2", Why: "请做好准备",
		To: procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}})
	told.Case, told.Seq = electionNumber, 2
	_, err = v.store.Append(t.Context(), electionNumber, []procedure.Event{told})
	require.NoError(t, err)
	conductor, opening := v.tallying(t)
	require.NoError(t, conductor.OpenBallot(t.Context(), opening))
	return v
}

// files has the street begin a case about elections, and returns its number.
func (v *voting) files(t *testing.T, kind procedure.Kind, prefix string, form, facts any) string {
	t.Helper()
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)
	by := procedure.Actor{User: "street", Name: "示例-周六", Unit: "XW-01", Role: procedure.StreetOffice}
	c := record.Command{Request: "digest"}
	c.ID, c.Action, c.Actor, c.At = "file-"+string(kind), procedure.ActStart, by, monday
	c.Filing = &procedure.Filing{Kind: kind, Version: 1, District: "XW", Initiator: by, Pack: pack.ID, Clock: procedure.RealClock(), Figures: procedure.Figures(pack)}
	c.Filing.Facts, err = json.Marshal(facts)
	require.NoError(t, err)
	raw, err := json.Marshal(form)
	require.NoError(t, err)
	stored, _, err := v.store.StartCase(t.Context(), record.StartCase{Command: c, Prefix: prefix, Title: string(kind), Form: raw})
	require.NoError(t, err)
	started := procedure.NewEvent(procedure.CaseStarted, monday, by, "", procedure.Started{Filing: *stored.Filing, Title: string(kind)})
	started.Case, started.Seq = stored.Case, 1
	_, err = v.store.Append(t.Context(), stored.Case, []procedure.Event{started})
	require.NoError(t, err)
	return stored.Case
}

// tallying is who opens and counts the first ballot, as the workflow would.
func (v *voting) tallying(t *testing.T) (*count.Conductor, count.Opening) {
	filing, err := v.store.CaseFiling(t.Context(), electionNumber)
	require.NoError(t, err)
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)
	conductor := &count.Conductor{Store: v.store, Now: v.s.now, Filed: func(_ context.Context, number string) (*procedure.Filed, error) {
		return &procedure.Filed{Number: number, Kind: election.Kind, Form: filing.Form}, nil
	}, Voters: func(context.Context, string) (int64, error) { return 0, nil }, Elector: func(k procedure.Kind) (procedure.Elector, error) {
		return struct{ procedure.Elector }{v.s.Intakes[k].(procedure.Elector)}, nil // no RollChecker: this intake has nothing to read from
	}}
	return conductor, count.Opening{Number: electionNumber, N: 1, Kind: count.First, Day: calendar.Date{Year: 2026, Month: 11, Day: 22}, Figures: procedure.Figures(pack)}
}

// countSheet is a count sheet of the only station. Somebody who was no candidate has votes too.
func countSheet(returned int) string {
	raw, _ := json.Marshal(CountInput{Station: "第一投票站", Women: []string{"丙"}, Count: rules.CountSheet{Issued: 80, Returned: int64(returned), Offices: []rules.OfficeCount{
		{Office: rules.Chair, Votes: []rules.Votes{{Name: "甲", For: 50}, {Name: "乙", For: 20}}},
		{Office: rules.Member, Votes: []rules.Votes{{Name: "丙", For: 60}}},
	}}})
	return string(raw)
}

func electionSamples() map[string]sample {
	of := "/elections/" + electionNumber
	return map[string]sample{
		"elections":           {vote: electing, path: "/elections", by: "street"},
		"caseDays":            {vote: electing, path: "/cases/" + electionNumber + "/days", by: "street"},
		"electionsXLSX":       {vote: electing, path: "/elections.xlsx", by: "street"},
		"election":            {vote: electing, path: of, by: "street"},
		"electorateTemplate":  {vote: electing, path: "/elections/roll-template?format=csv", by: "clerk"},
		"electorate":          {vote: electing, path: of + "/roll", by: "auditor"},
		"rollVoters":          {vote: enrolled, path: of + "/roll/voters?text=陈", by: "auditor"},
		"checkElectorate":     {vote: electing, path: of + "/roll/check", by: "street", roll: map[string]string{}, file: votersFile},
		"importElectorate":    {vote: electing, path: of + "/roll", by: "committee", roll: map[string]string{"accept": "true"}, file: votersFile},
		"correctElectorate":   {vote: enrolled, path: of + "/roll/corrections", by: "committee", body: `{"strike":["00001"],"why":"迁出"}`},
		"objectToRoll":        {vote: enrolled, path: of + "/roll/objections", by: "committee", body: `{"who":"示例-吴四","text":"漏了我"}`},
		"answerRollObjection": {vote: appealed, path: of + "/roll/objections/o1/answer", by: "street", body: `{"answer":"已补登","upheld":true}`, status: 204},
		"electionTrial":       {vote: electing, path: of + "/trial?day=2026-12-06", by: "street"},
		"terms":               {vote: electing, path: "/terms", by: "street"},
		"enterTerms":          {vote: electing, path: "/terms", by: "street", body: `{"items":[{"community":"0101","ends":"2027-03-01"}]}`, status: 204},
		"committees":          {vote: electing, path: "/committees", by: "street"},

		"electionNotices": {vote: electing, path: of + "/notices", by: "street"},
		"takeOverRoll":    {vote: refilling, path: "/elections/" + refillNumber + "/roll/former", by: "street"},
		"votingNow":       {vote: onTheDay, path: "/elections/voting", by: "street"},
		"tableVoters":     {vote: onTheDay, path: of + "/ballots/1/voters?text=1", by: "witness"},
		"handOut":         {vote: onTheDay, path: of + "/ballots/1/voters/00001", by: "committee", body: atStation},
		"takeBackHandout": {vote: onTheDay, path: of + "/ballots/1/voters/00001", by: "street", status: 204},
		"enterCount":      {vote: electing, path: of + "/ballots/1/sheets", by: "street", body: countSheet(75)},
	}
}

// Two people enter what is on the paper. Neither sees the other's numbers before both are done, a third enters nothing, and what they have
// agreed on stands.
func TestTwoPeopleEnterACountSheet(t *testing.T) {
	t.Parallel()
	w := electing(t)
	enter := func(login string, returned int) CountSheetView {
		return read[CountSheetView](t, w.as(login).do(http.MethodPost, "/elections/"+electionNumber+"/ballots/1/sheets", countSheet(returned)))
	}
	seen := func(login string) ElectionBoard {
		return read[ElectionBoard](t, w.as(login).do(http.MethodGet, "/elections/"+electionNumber, nil))
	}
	require.True(t, seen("street").May.Enter)
	require.False(t, seen("auditor").May.Enter)
	require.Equal(t, []string{"甲", "乙"}, seen("auditor").Contests[0].Candidates)

	first := enter("street", 75)
	require.False(t, first.Agreed)
	s := seen("witness").Ballots[0].Sheets[0]
	require.Len(t, s.Entered, 1)
	require.Nil(t, s.Mine, "nobody copies what another has read")
	require.Empty(t, s.Differences)

	second := enter("witness", 76)
	require.Equal(t, []count.Difference{{What: "收回选票", First: 75, Second: 76}}, second.Differences)
	refusedWith(t, w.as("committee").do(http.MethodPost, "/elections/"+electionNumber+"/ballots/1/sheets", countSheet(75)), 409, count.CodeSame)
	require.Empty(t, seen("auditor").Ballots[0].Sheets[0].Differences, "only who counts")
	require.True(t, enter("street", 76).Agreed)
	refusedWith(t, w.as("street").do(http.MethodPost, "/elections/"+electionNumber+"/ballots/1/sheets", countSheet(75)), 409, count.CodeSettled)
	refusedWith(t, w.as("director").do(http.MethodPost, "/elections/"+electionNumber+"/ballots/1/sheets", countSheet(75)), 403, "count.forbidden")
}

// The board as a workbook: a row for each election, a column for each step, and what was counted.
func TestElectionsXLSX(t *testing.T) {
	t.Parallel()
	w := electing(t)
	sheets := func(login string, names ...string) (all [][][]string) {
		r := w.as(login).do(http.MethodGet, "/elections.xlsx?unit=XW-01", nil)
		require.Equal(t, http.StatusOK, r.Code)
		book, err := excelize.OpenReader(bytes.NewReader(r.Body.Bytes()))
		require.NoError(t, err)
		defer func() { require.NoError(t, book.Close()) }()
		for _, name := range names {
			rows, err := book.GetRows(name)
			require.NoError(t, err)
			all = append(all, rows)
		}
		return all
	}
	read := func(login string) (days, votes [][]string) {
		all := sheets(login, "进度", "计票")
		return all[0], all[1]
	}
	days, votes := read("street")
	require.Len(t, days, 2)
	require.Equal(t, electionNumber, days[1][1])
	roll := slices.Index(days[0], "公布选民名单")
	require.Positive(t, roll, days[0])
	require.Regexp(t, `^2026-10-\d\d$`, days[1][roll])
	require.Len(t, votes, 1, "nothing has been counted")

	for _, login := range []string{"street", "witness"} {
		require.Equal(t, http.StatusOK, w.as(login).do(http.MethodPost, "/elections/"+electionNumber+"/ballots/1/sheets", countSheet(75)).Code)
	}
	conductor, opening := w.tallying(t)
	_, err := conductor.CountBallot(t.Context(), opening)
	require.NoError(t, err)
	_, votes = read("street")
	require.Equal(t, []string{electionNumber, "2026-11-22", "选举", "80", "75", "主任", "1", "甲", "50", "当选"}, votes[1][1:])
	days, _ = read("stranger")
	require.Len(t, days, 1, "only what the session may see")

	w.files(t, departure.Kind, "ZZ", departure.Form{Community: "0101", Name: "甲", Held: opening.Day,
		Meeting: rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: 40, Yes: 21}}, departure.Facts{Community: "0101"})
	more := sheets("street", "统计", "会议")
	figures, meetings := more[0], more[1]
	require.Len(t, figures, 2)
	require.Equal(t, "居民代表会议", figures[1][slices.Index(figures[0], "选举委员会由谁推选")])
	require.LessOrEqual(t, len(figures[1]), slices.Index(figures[0], "应选主任"), "the method has not been adopted: the row ends before its seats")
	require.Equal(t, []string{"审议辞职", "居民代表会议", "2026-11-22", "60", "40", "21"}, meetings[1][2:])
}

// What cannot be on paper is refused at once, with the reason.
func TestACountSheetIsChecked(t *testing.T) {
	t.Parallel()
	w := electing(t)
	refusedWith(t, w.as("street").do(http.MethodPost, "/elections/"+electionNumber+"/ballots/1/sheets", countSheet(30)), 422, "rules.more_votes_than_ballots")
	refusedWith(t, w.as("street").do(http.MethodPost, "/elections/"+electionNumber+"/ballots/2/sheets", countSheet(75)), 404, count.CodeBallot)
}

// The days of an election by the stages that were gone through.
func TestElectionDays(t *testing.T) {
	t.Parallel()
	w := electing(t)
	rows := read[record.Page[ElectionRow]](t, w.as("street").do(http.MethodGet, "/elections", nil)).Items
	require.Len(t, rows, 1)
	require.Equal(t, "2026-11-22", rows[0].Day)
	require.Equal(t, 62, rows[0].Left, "from 21 September")
	require.True(t, slices.IsSortedFunc(rows[0].Line, func(a, b DayMark) int { return a.Day.Compare(b.Day) }))

	at := func(day string) calendar.Date { d, err := calendar.ParseDate(day); require.NoError(t, err); return d }
	step := func(stage, day string) procedure.DayStep {
		return procedure.DayStep{Key: stage + day, Stage: stage, Day: at(day)}
	}
	steps := []procedure.DayStep{step("audit", "2026-10-08"), step("", "2026-10-09"), step("committee", "2026-10-13"), step("method", "2026-10-16"),
		step("roll", "2026-10-17"), step("", "2026-10-18"), step("final", "2026-10-19")}
	states := map[string]string{}
	for _, m := range marks(procedure.DayPlan{Steps: steps}, map[string]calendar.Date{"audit": at("2026-10-08"), "committee": at("2026-10-12")}, at("2026-10-17")) {
		states[m.Key] = m.State
	}
	require.Equal(t, map[string]string{"audit2026-10-08": "done", "2026-10-09": "done", "committee2026-10-13": "done", "method2026-10-16": "late",
		"roll2026-10-17": "today", "2026-10-18": "coming", "final2026-10-19": "coming"}, states)
}
