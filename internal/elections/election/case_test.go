package election

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// testCase is an election on 22 November 2026 for a chair, a vice-chair and three members. It keeps its record in
// memory and runs no workflow: a test answers the stages itself. It is also the intake's read access.
type testCase struct {
	elections.Reads
	t       *testing.T
	now     time.Time
	form    json.RawMessage
	events  []procedure.Event
	figures map[string]int64

	roll, struck []elections.RollLine
	housemates   []elections.RollLine
	groups       []string
	poll         elections.StationPoll
	ballot       rules.Election
	others       []otherCase
	party        *elections.PartyRecord
}

// otherCase is another case of the community.
type otherCase struct {
	procedure.Filed
	events []procedure.Event
}

// edit changes the stored form into that of an answer. nil leaves it as it is.
type edit func(*Form)

// fileCase files an election in a version of the steps, and takes it to the day on which the roll is due. local are
// the figures that differ from the defaults.
func fileCase(t *testing.T, version procedure.StepsVersion, local map[string]int64) *testCase {
	t.Helper()
	defaults, err := rules.Load(PackID)
	require.NoError(t, err)
	c := &testCase{t: t, figures: defaults.Values()}
	maps.Copy(c.figures, local)

	c.form = c.marshal(Form{
		Community: "0101",
		Term:      7,
		Day:       day(t, "2026-11-22"),
		Chooser:   Representatives,
		Version:   version,
	})

	filing := procedure.Filing{Kind: Kind, Figures: c.figures}
	c.on("2026-09-23").add(procedure.CaseStarted, procedure.Started{Filing: filing}, c.form)
	c.on("2026-10-08").pass(Audit, procedure.Publish)
	c.on("2026-10-13").submit(Committee, func(f *Form) { f.Organisers, f.Reserves = list("选甲 选乙 选丙"), list("选丁") })
	c.on("2026-10-16").submit(Method, func(f *Form) {
		f.Mode = rules.AllVoters
		f.Chairs = 1
		f.Vices = 1
		f.Members = 3
	})
	return c.on("2026-10-28")
}

// newCase returns an election with today's steps and the default figures.
func newCase(t *testing.T) *testCase { return caseUnder(t, nil) }

// caseUnder is newCase with some local figures.
func caseUnder(t *testing.T, local map[string]int64) *testCase {
	return fileCase(t, versions.Latest(), local)
}

func (c *testCase) Events(_ context.Context, number string, _ int64, _ int) ([]procedure.Event, error) {
	for _, o := range c.others {
		if o.Number == number {
			return o.events, nil
		}
	}
	return c.events, nil
}

func (c *testCase) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (c *testCase) Filed(_ context.Context, number string) (*procedure.Filed, error) {
	for _, o := range c.others {
		if o.Number == number {
			return &o.Filed, nil
		}
	}
	return &procedure.Filed{Number: caseNumber, Kind: Kind, Form: c.form}, nil
}

func (c *testCase) Mentioning(_ context.Context, _ string, kinds ...procedure.Kind) (all []procedure.Filed, _ error) {
	for _, o := range c.others {
		if slices.Contains(kinds, o.Kind) {
			all = append(all, o.Filed)
		}
	}
	return all, nil
}

func (c *testCase) RulingsIn(_ context.Context, community string) (all elections.Rulings, _ error) {
	for _, f := range c.others {
		if !slices.Contains(elections.RulingKinds(), f.Kind) {
			continue
		}
		ruling, err := elections.ReadRuling(f.Filed, f.events)
		if err != nil {
			return nil, err
		}
		all = append(all, ruling)
	}
	return all.In(community), nil
}

func (c *testCase) Running(ctx context.Context, _ string, kind procedure.Kind) ([]procedure.Filed, error) {
	return c.Mentioning(ctx, "", kind)
}

func (c *testCase) MergedInto(context.Context, string) ([]string, error) { return nil, nil }

func (c *testCase) Holders(context.Context, procedure.HolderQuery) ([]procedure.Holder, error) {
	return []procedure.Holder{{Unit: "01"}}, nil
}

func (c *testCase) CommunitiesOf(_ context.Context, street string) ([]string, error) {
	return map[string][]string{"01": {"0101"}}[street], nil
}

func (c *testCase) UnitNames(context.Context, ...string) ([]string, error) {
	return list("潮声社区 望潮街道"), nil
}

func (c *testCase) TermEnds(context.Context, string) (calendar.Date, error) {
	return calendar.Date{}, nil
}

func (c *testCase) PartyResult(context.Context, string) (*elections.PartyRecord, error) {
	return c.party, nil
}

func (c *testCase) Residents(context.Context, string, []string) (elections.Residents, error) {
	return elections.Residents{}, nil
}

func (c *testCase) NoticeNumbers() map[string]string { return nil }

func (c *testCase) VotersOn(context.Context, string) (int64, error) { return int64(len(c.roll)), nil }

func (c *testCase) GroupsOn(context.Context, string) ([]string, error) { return c.groups, nil }

func (c *testCase) LastPoll(context.Context, string) (elections.StationPoll, error) {
	return c.poll, nil
}

func (c *testCase) IfVoided(context.Context, string, []elections.BallotBox, bool) (elections.VoidEffect, error) {
	return elections.VoidMayChange, nil
}

func (c *testCase) Namesakes(_ context.Context, _ string, names []string) ([]elections.RollLine, error) {
	return linesNamed(c.roll, names), nil
}

func (c *testCase) Bearers(_ context.Context, _ string, names []string) ([]elections.RollLine, error) {
	return linesNamed(slices.Concat(c.housemates, c.roll), names), nil
}

func (c *testCase) StruckOff(_ context.Context, _ string, names []string) ([]elections.RollLine, error) {
	return linesNamed(c.struck, names), nil
}

func linesNamed(lines []elections.RollLine, names []string) []elections.RollLine {
	bare := slicex.Map(names, identity.BareName)
	return slices.DeleteFunc(slices.Clone(lines), func(l elections.RollLine) bool {
		return !slices.Contains(bare, l.Name)
	})
}

const caseNumber = "XW-XJ-2026-001"

// usual has one candidate more than there are seats for each office.
const usual = "主甲 主乙 副甲 副乙 委甲 委乙 委丙 委戊"

func list(names string) []string { return strings.Fields(names) }

// people returns nominees. The first character of a name gives the office, and 委戊 is the only woman.
func people(names string) []Person {
	return slicex.Map(list(names), func(name string) Person {
		office := map[rune]rules.Office{'主': rules.Chair, '副': rules.ViceChair}[[]rune(name)[0]]
		p := Person{Name: name, Office: cmp.Or(office, rules.Member), Sex: "male", By: ByVoters, Signed: 10}
		if name == "委戊" {
			p.Sex = female
		}
		return p
	})
}

// but returns the usual names without one.
func but(name string) string { return strings.Replace(usual, name, "", 1) }

func listing(names string) edit { return func(f *Form) { f.People = people(names) } }

func withdrawing(names string) edit {
	return func(f *Form) { f.Withdrawn = union(f.Withdrawn, list(names)...) }
}

func dying(names string) edit       { return func(f *Form) { f.Died = union(f.Died, list(names)...) } }
func reinstating(names string) edit { return func(f *Form) { f.Reinstated = list(names) } }

func both(first, second edit) edit {
	return func(f *Form) {
		first(f)
		second(f)
	}
}

func (c *testCase) marshal(v any) json.RawMessage {
	raw, err := json.Marshal(v)
	require.NoError(c.t, err)
	return raw
}

// on sets the time to nine in the morning of a day.
func (c *testCase) on(date string) *testCase {
	c.now = day(c.t, date).Start().Add(9 * time.Hour)
	return c
}

func (c *testCase) add(kind procedure.EventType, payload any, fields json.RawMessage) {
	e := procedure.NewEvent(kind, c.now, procedure.SystemEngine, "", payload)
	e.Seq, e.Fields = int64(len(c.events)+1), fields
	c.events = append(c.events, e)
}

func (c *testCase) enter(stage procedure.Stage) {
	c.add(procedure.StageEntered, procedure.Entered{Stage: stage.Name}, nil)
}

// pass records a round of a stage whose answer brings no form.
func (c *testCase) pass(stage procedure.Stage, answer procedure.Answer) { c.record(stage, answer, nil) }

// record adds a round of a stage. The opinion of its answer is always 已核实.
func (c *testCase) record(stage procedure.Stage, answer procedure.Answer, form json.RawMessage) {
	answered := procedure.Answered{Stage: stage.Name, Title: stage.Title, Answer: answer}
	if form != nil {
		answered.Amends, c.form = &procedure.Amends{}, form
	}
	c.enter(stage)
	c.add(procedure.TaskAnswered, answered, form)
	c.events[len(c.events)-1].Note = "已核实"
	c.add(procedure.StageLeft, procedure.Left{Stage: stage.Name, Answer: answer}, nil)
}

func (c *testCase) stored() Form { return readForm(c.form) }

func (c *testCase) edited(change edit) json.RawMessage {
	f := c.stored()
	if change != nil {
		change(&f)
	}
	return c.marshal(f)
}

func (c *testCase) filer(stage procedure.Stage) procedure.Filer {
	return procedure.Filer{Case: caseNumber, Stage: stage.Name, Rules: caseRules(c.figures)}
}

// caseRules is the rule pack with the figures of a case.
type caseRules map[string]int64

func (r caseRules) Load(id string) (rules.Pack, error) {
	p, err := rules.Load(id)
	return p.WithValues(r), err
}

func (c *testCase) check(stage procedure.Stage, change edit) hook.Check {
	c.t.Helper()
	check, err := Intake(c).Check(c.t.Context(), c.edited(change), c.filer(stage), c.now)
	require.NoError(c.t, err)
	return check
}

// accepted returns the form that an answer stores, with the derived fields. The check must not block it.
func (c *testCase) accepted(stage procedure.Stage, change edit) json.RawMessage {
	c.t.Helper()
	check := c.check(stage, change)
	for _, f := range check.Findings {
		require.NotEqual(c.t, procedure.Block, f.Level, "%s: %s", stage.Name, f.Message)
	}
	var fields map[string]any
	require.NoError(c.t, json.Unmarshal(c.edited(change), &fields))
	maps.Copy(fields, check.Derived)
	maps.DeleteFunc(fields, func(_ string, value any) bool { return value == nil })
	return c.marshal(fields)
}

func (c *testCase) answer(stage procedure.Stage, answer procedure.Answer, change edit) *testCase {
	c.t.Helper()
	c.record(stage, answer, c.accepted(stage, change))
	return c
}

func (c *testCase) submit(stage procedure.Stage, change edit) *testCase {
	c.t.Helper()
	return c.answer(stage, procedure.Submit, change)
}

// facts returns what the workflow is told with an answer.
func (c *testCase) facts(stage procedure.Stage, change edit) (facts Facts) {
	c.t.Helper()
	filing, _, err := Intake(c).File(c.t.Context(), c.accepted(stage, change), c.filer(stage), c.now)
	require.NoError(c.t, err)
	require.NoError(c.t, json.Unmarshal(filing.Facts, &facts))
	return facts
}

// expect asserts all refusals, warnings and doubts about an answer, without recording it. See assertFindings.
func (c *testCase) expect(stage procedure.Stage, change edit, want ...string) {
	c.t.Helper()
	assertFindings(c.t, c.check(stage, change).Findings, want...)
}

// recheck returns the findings about an answer that is stored already, as a correction checks it. A correction is
// refused for a blocking finding that the stored answer does not raise.
func (c *testCase) recheck(stage procedure.Stage, change edit) []procedure.Finding {
	c.t.Helper()
	past := procedure.Past{Case: caseNumber}.Context(c.t.Context())
	check, err := Intake(c).Check(past, c.edited(change), c.filer(stage), c.now)
	require.NoError(c.t, err)
	return check.Findings
}

// store records an answer without checking it, as an earlier release has accepted it.
func (c *testCase) store(stage procedure.Stage, change edit) *testCase {
	c.record(stage, procedure.Submit, c.edited(change))
	return c
}

// assertFindings compares findings with lines of the form "level code field words". The message must contain the words,
// in which … stands for any text. An empty field is written as "-". Findings that all is well count only if a line
// asks for one.
func assertFindings(t *testing.T, findings []procedure.Finding, want ...string) {
	t.Helper()
	wantsFine := slices.ContainsFunc(want, func(line string) bool { return strings.HasPrefix(line, "ok ") })
	var got []string
	for _, f := range findings {
		if f.Level == procedure.Fine && !wantsFine {
			continue
		}
		level := string(f.Level)
		if f.Doubt {
			level = "doubt"
		}
		head := fmt.Sprintf("%s %s %s ", level, f.Code, cmp.Or(f.Field, "-"))
		line := head + f.Message
		i := len(got)
		if i < len(want) && strings.HasPrefix(want[i], head) && hasWords(f.Message, want[i][len(head):]) {
			line = want[i]
		}
		got = append(got, line)
	}

	assert.Equal(t, want, got)
}

func hasWords(text, words string) (found bool) {
	for part := range strings.SplitSeq(words, "…") {
		if _, text, found = strings.Cut(text, part); !found {
			return false
		}
	}
	return true
}

// notice returns what is added to the fixed text of a notice now.
func (c *testCase) notice(what string) string {
	c.t.Helper()
	before := slices.DeleteFunc(slices.Clone(c.events), func(e procedure.Event) bool {
		return e.Type == procedure.StageEntered
	})
	content, err := Intake(c).WriteNotice(procedure.Posted{What: what}, c.form, before)
	require.NoError(c.t, err)
	return content.Body.String()
}

// expectNotice asserts that a notice has the words, in which … stands for any text.
func (c *testCase) expectNotice(what, words string) {
	c.t.Helper()
	text := c.notice(what)
	assert.True(c.t, hasWords(text, words), "%q lacks %q", text, words)
}

func (c *testCase) brief(stage procedure.Stage) hook.Brief {
	c.t.Helper()
	b, err := Intake(c).Brief(c.t.Context(), hook.Briefing{
		Number: caseNumber,
		Stage:  stage.Name,
		Form:   c.form,
		Events: c.events,
	})
	require.NoError(c.t, err)
	return b
}

// reviewText returns the findings and the rows of the street's review, one on each line.
func (c *testCase) reviewText() string {
	b := c.brief(Review)
	lines := slicex.Map(b.Findings, func(f procedure.Finding) string { return string(f.Level) + " " + f.Message })
	for _, table := range b.Tables {
		for _, row := range table.Rows {
			lines = append(lines, strings.Join(row.Cells, " "))
		}
	}
	return strings.Join(lines, "\n")
}

func (c *testCase) choices(name string) []string {
	c.t.Helper()
	lists, err := Hooks(c).Choices(c.t.Context(), caseNumber, c.form)
	require.NoError(c.t, err)
	return slicex.Map(lists[name], func(choice elections.Choice) string { return choice.Name })
}

func (c *testCase) locked(stage procedure.Stage) []string {
	c.t.Helper()
	fields, err := Intake(c).LockedFields(c.t.Context(), caseNumber, stage.Name)
	require.NoError(c.t, err)
	return fields
}

// importRoll brings a roll of some voters, followed by the usual candidates. Line n lives at n-101 in 1组.
func (c *testCase) importRoll(names string) *testCase {
	for i, name := range list(names + " " + usual) {
		c.roll = append(c.roll, elections.RollLine{
			No:    fmt.Sprintf("%05d", i+1),
			Name:  name,
			Group: "1组",
			Home:  fmt.Sprint(i+1, "-101"),
		})
	}
	return c
}

func (c *testCase) strike(name string) *testCase {
	c.struck = append(c.struck, linesNamed(c.roll, list(name))...)
	c.roll = slices.DeleteFunc(c.roll, func(l elections.RollLine) bool { return l.Name == name })
	return c
}

// enrol publishes the imported roll, or else one of 1,000 voters on paper, and lets the period for nominations pass.
func (c *testCase) enrol() *testCase {
	c.t.Helper()
	return c.submit(Roll, func(f *Form) { f.Voters = cmp.Or(int64(len(c.roll)), 1000) }).on("2026-11-02")
}

func (c *testCase) nominate(nominees edit) *testCase {
	c.t.Helper()
	return c.enrol().submit(Nomination, nominees).on("2026-11-06")
}

// vet has all nominees pass the vetting, and goes to the day of the pre-selection.
func (c *testCase) vet(nominees edit) *testCase {
	c.t.Helper()
	c.nominate(nominees).answer(Vetting, procedure.Agree, nil)
	if c.stored().Has(NomineesByTask) {
		c.pass(Nominees, procedure.Publish)
	}
	c.add(procedure.NoticePosted, procedure.Posted{What: NoticeNominees}, nil)
	return c.on("2026-11-13")
}

func withAProxy(f *Form) { f.Proxies = []Proxy{{Voter: "赵一", Agent: "李明"}} }

func arranging(f *Form) {
	f.Hours, f.Stations = "8:00 至 18:00", []Station{{Name: "一站", Place: "服务中心"}, {Name: "二站", Place: "小学"}}
}

// arranged puts the hours and stations that come with the final list into the form, so that an answer need not.
func (c *testCase) arranged() *testCase {
	c.form = c.edited(arranging)
	return c
}

// publish publishes the final list on 16 November. The form has two stations from then on.
func (c *testCase) publish() *testCase {
	c.t.Helper()
	return c.on("2026-11-16").submit(Final, arranging)
}

// listed takes the election to the final list of the usual candidates.
func (c *testCase) listed() *testCase { return c.vet(listing(usual)).publish() }

// preselecting enters a pre-selection with the votes of 主甲, 主乙, 主丙 and 主丁, as far as they are given. Each has
// the votes of the first round, and then those of the tie-breaks.
func preselecting(issued, returned int64, votes ...[3]int64) edit {
	return func(f *Form) {
		f.PreIssued = issued
		f.PreReturned = returned
		f.PreVotes = nil
		for i, v := range votes {
			f.PreVotes = append(f.PreVotes, PreVotes{
				Name:  list("主甲 主乙 主丙 主丁")[i],
				Votes: &v[0],
				Again: &v[1],
				Last:  &v[2],
			})
		}
	}
}

type rounds = [3]int64

// listedWithReserves is listed after a pre-selection that leaves 主丙 and then 主丁 as reserves.
func (c *testCase) listedWithReserves() *testCase {
	c.vet(listing(usual + " 主丙 主丁"))
	return c.submit(Preselection, preselecting(700, 700, rounds{400}, rounds{300}, rounds{150}, rounds{10})).publish()
}

// open begins the first ballot.
func (c *testCase) open() *testCase {
	c.t.Helper()
	c.on("2026-11-22").enter(Count)
	var err error
	c.ballot, _, err = Hooks(c).Elect(c.form, c.figures)
	require.NoError(c.t, err)
	c.poll = elections.StationPoll{
		Ballot: 1,
		Day:    day(c.t, "2026-11-22"),
		Voters: c.ballot.Voters,
		Boxes:  []elections.BallotBox{{Name: "一站"}, {Name: "二站"}},
	}
	return c
}

// count announces a result of the first ballot. 主甲, 副甲, 委甲, 委乙 and 委戊 have enough votes of 850, and the
// others none, unless votes says otherwise. Another name in votes is a write-in for the chair.
func (c *testCase) count(turnout int64, votes map[string]int64) *testCase {
	c.t.Helper()
	all := map[string]int64{"主甲": 600, "副甲": 600, "委甲": 700, "委乙": 650, "委戊": 600}
	maps.Copy(all, votes)
	now, _, err := Hooks(c).Elect(c.form, c.figures)
	require.NoError(c.t, err)

	e, sheet := c.ballot, rules.CountSheet{Issued: turnout, Returned: turnout}
	e.Barred, e.Retired = now.Barred, now.Retired
	for _, contest := range e.Contests {
		office := rules.OfficeCount{Office: contest.Office}
		for _, name := range contest.Candidates {
			office.Votes = append(office.Votes, rules.Votes{Name: name, For: min(all[name], turnout)})
			delete(all, name)
		}
		sheet.Offices = append(sheet.Offices, office)
	}

	for name, n := range all {
		sheet.Offices[0].Votes = append(sheet.Offices[0].Votes, rules.Votes{Name: name, For: n})
	}
	result, err := e.Count(sheet)
	require.NoError(c.t, err)

	counted := elections.Tally{Sheet: sheet, Result: result, Women: e.Women, Barred: e.Barred}
	if second, isDue := e.SecondBallot(result); isDue {
		counted.Open, counted.Runners = second.Contests, second.Runners
	} else if result.Next != rules.NextCompleted {
		counted.Open = e.Contests
	}

	c.add(procedure.StageLeft, procedure.Left{Stage: Count.Name, Answer: procedure.Submit}, nil)
	c.pass(Witnessing, procedure.Agree)
	c.add(procedure.BallotCounted, procedure.Counted{
		Ballot: 1,
		State:  result.State,
		Next:   result.Next,
		Voters: e.Voters,
	}, c.marshal(counted))

	c.poll.Counted = true
	return c
}

// elect holds a first ballot in which 850 vote. See count.
func (c *testCase) elect(votes map[string]int64) *testCase { return c.open().count(850, votes) }

// tie and shortOfAMember are votes that make another ballot necessary.
var (
	tie            = map[string]int64{"委乙": 430, "委丙": 430}
	shortOfAMember = map[string]int64{"委乙": 400, "委丙": 300}
)
