package elections

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file builds the page of one election, and its row on the overview board. A ballot is here a whole round of
// voting, and a count sheet holds the figures of one polling station in that round.

// Counting stores the counts of paper ballots.
type Counting interface {
	count.Reader
	// AllBallots returns the ballots of a case in order, including those that a recount has put on hold or discarded.
	AllBallots(ctx context.Context, number string) ([]count.Ballot, error)
	// LastBallots returns the voting progress of many cases. Cases without a ballot are omitted.
	LastBallots(ctx context.Context, numbers []string) (map[string]count.Held, error)
	// CountReadings returns every entry that was made for a ballot, by round and station, oldest first.
	CountReadings(ctx context.Context, number string, n int) ([]count.Reading, error)
	// EnterCount adds one person's entry to the sheet of a station.
	EnterCount(ctx context.Context, number string, n int, station string, e count.Entry) (count.Sheet, error)
	// Discarded returns, for those of some voters whose ballot paper a repeated poll has discarded, the
	// station that issued it.
	Discarded(ctx context.Context, number string, ballot int, voters []string) (map[string]string, error)
	// ChangeBallot runs f while a ballot is locked, and saves what f changed of it.
	ChangeBallot(ctx context.Context, number string, n int, f func(*count.Ballot) error) error
}

// ElectionRow is one community's election on the overview board.
type ElectionRow struct {
	Case    caselist.CaseRow  `json:"case" doc:"the election's case, as lists of cases show it"`
	Day     string            `json:"day" doc:"election day; empty while it is not chosen"`
	Left    int               `json:"left" doc:"days until the election day; negative once it has passed"`
	NextDay string            `json:"next_day,omitempty" doc:"the announced day of a further ballot, until its result is confirmed"`
	Line    []dayplan.DayMark `json:"line" doc:"the election's schedule: its steps in order, each with its day and state"`
	Late    int               `json:"late" doc:"steps whose day has passed and that are not done"`
	Parts   []ElectionPart    `json:"parts" doc:"the schedule by the parts of the stage bar"`
	Turnout *TurnoutView      `json:"turnout,omitempty" doc:"the turnout of the last ballot, once people count"`
	Ballot  string            `json:"ballot,omitempty" doc:"title of the last ballot"`
	Boxes   []string          `json:"boxes,omitempty" doc:"a sentence for each of its stations that is suspended, polls again or does not count"`
	Quorum  *QuorumView       `json:"quorum,omitempty" doc:"the last ballot's turnout against its threshold"`
	Outcome *BallotOutcome    `json:"outcome,omitempty" doc:"the outcome of the last ballot"`

	Rulings []elections.Ruling `json:"rulings,omitempty" doc:"complaints, annulments and postponements that concern the election"`
}

// ElectionPart is a part of an election as one cell of the board.
type ElectionPart struct {
	Title string `json:"title" doc:"the part's name on the stage bar, in Chinese"`
	Day   string `json:"day" doc:"the last day of the part; once it is over, of its last step"`
	State string `json:"state" enum:"done,late,today,next,coming,failed" doc:"the part's progress; next: the part in which the election is"`
	Next  string `json:"next,omitempty" doc:"the next thing to be done in this part"`
}

// TurnoutView is how many people have taken part.
type TurnoutView struct {
	Day      string `json:"day" doc:"the polling day, as YYYY-MM-DD"`
	Voters   int64  `json:"voters" doc:"the number of voters on the roll"`
	Issued   int64  `json:"issued" doc:"the ballot papers that were issued, as far as they are counted"`
	Returned int64  `json:"returned" doc:"the ballot papers that were returned, as far as they are counted"`
	Stations int    `json:"stations" doc:"the number of polling stations and mobile boxes, without the void ones"`
	Counted  int    `json:"counted" doc:"stations whose sheets are agreed on"`
}

// ElectionBoard is the election of one community.
type ElectionBoard struct {
	ElectionRow
	Roll     bool                `json:"roll" doc:"whether the election has a voters' roll; a recall has none"`
	Findings []procedure.Finding `json:"findings" doc:"the conflicts of the planned days with the law"`
	Contests []ContestView       `json:"contests" doc:"the offices and their candidates, as the application has them now"`
	Ballots  []ElectionBallot    `json:"ballots" doc:"the rounds of voting, oldest first; empty before the first"`
	May      ElectionRights      `json:"may" doc:"the actions that the caller may take now"`
}

// ElectionRights is what the session may do in an election.
type ElectionRights struct {
	Enter bool `json:"enter" doc:"whether the caller may enter count sheets of the last ballot"`
}

// ElectionBallot is one round of voting.
type ElectionBallot struct {
	N             int                    `json:"n" doc:"the ballot's number within the election, from 1"`
	Title         string                 `json:"title" doc:"the kind of ballot in Chinese, such as a second ballot (另行选举)"`
	Day           string                 `json:"day" doc:"the polling day, as YYYY-MM-DD"`
	Voters        int64                  `json:"voters" doc:"the number of voters on the roll"`
	Contests      []ContestView          `json:"contests" doc:"the offices on the ballot paper, with their seats and candidates"`
	Sheets        []CountSheetView       `json:"sheets" doc:"the count sheets, one for each polling station"`
	Optional      []count.SheetCell      `json:"optional,omitempty" doc:"the cells that an entry of a count sheet may leave blank"`
	Round         int                    `json:"round,omitempty" doc:"the number of times that count sheets were set aside, to be entered again"`
	Quorum        QuorumView             `json:"quorum" doc:"the turnout against the threshold that makes the ballot valid"`
	Outcome       BallotOutcome          `json:"outcome" doc:"the ballot's state; it discloses a result only after the witness has confirmed it"`
	Result        *CountedView           `json:"result,omitempty" doc:"the counted votes; absent before the count"`
	Came          *electorate.Attendance `json:"came,omitempty" doc:"the voters who have collected a ballot paper, counted by group; none without a voters' roll"`
	Readings      []CountReading         `json:"readings,omitempty" doc:"every entry of the ballot's count sheets"`
	VotesWithheld bool                   `json:"votes_withheld,omitempty" doc:"whether readings and mine have no votes, because those of a mobile box could follow from them"`
	Repeated      []string               `json:"repeated,omitempty" doc:"a sentence for everybody who entered one sheet more than twice"`
	Closes        time.Time              `json:"closes,omitzero" doc:"the time at which the polls close, if the published hours say so"`
	Polling       bool                   `json:"polling,omitempty" doc:"whether the polls have yet to close, so that no count sheet is accepted"`
	Recount       *RecountView           `json:"recount,omitempty" doc:"the stations that a witness has chosen for a recount; absent if there is no such choice"`
	ClosedEarly   *EnteredBy             `json:"closed_early,omitempty" doc:"the person who has recorded that everybody had voted before the polls were to close"`
	CloseDoubt    string                 `json:"close_doubt,omitempty" doc:"the way in which the count sheets contradict closed_early"`
	MayReopen     bool                   `json:"may_reopen,omitempty" doc:"the session may take closed_early back"`
	MayCorrect    bool                   `json:"may_correct,omitempty" doc:"the session may propose a correction that names this ballot"`
}

// ContestView is an office on the ballot paper.
type ContestView struct {
	rules.Contest
	Label string `json:"label" doc:"the office's name in Chinese"`
}

// CountedView is the result of a round of voting.
type CountedView struct {
	Text      string                 `json:"text" doc:"the result in Chinese sentences; until the witness confirms it, they say that it is unconfirmed"`
	Issued    int64                  `json:"issued" doc:"the ballot papers that were issued, summed over the count sheets that count"`
	Returned  int64                  `json:"returned" doc:"the ballot papers that were returned, summed over the count sheets that count"`
	Offices   []OfficeVotes          `json:"offices" doc:"the votes for each office on the ballot paper"`
	Void      []string               `json:"void,omitempty" doc:"mobile boxes that do not count: more ballots than voters"`
	Doubts    []elections.Questioned `json:"doubts,omitempty" doc:"stations whose sheets are implausible"`
	Seated    []SeatView             `json:"seated" doc:"the people who have been elected so far, from the highest office down"`
	Signed    []string               `json:"signed" doc:"the people who entered the sheets"`
	At        time.Time              `json:"at" doc:"the time at which the result was computed"`
	Confirmed bool                   `json:"confirmed" doc:"whether the witness has confirmed the result; until then nobody is elected, and elected and seated say who would be"`
}

// SeatView is an elected member of the committee.
type SeatView struct {
	Name  string `json:"name" doc:"the elected person's name, as the count sheets write it"`
	Label string `json:"label" doc:"the office's name in Chinese"`
}

// OfficeVotes holds the votes for an office, in descending order.
type OfficeVotes struct {
	Office     rules.Office `json:"office" doc:"the office's code; recalled: the vote was on a recall, and elected marks those who are recalled"`
	Label      string       `json:"label" doc:"the office's name in Chinese"`
	Seats      int64        `json:"seats" doc:"the number of people to be elected to the office"`
	Need       int64        `json:"need,omitempty" doc:"the least number of votes that elects; none if the ballot is not valid, or more votes win"`
	Votes      []PersonVote `json:"votes" doc:"each person's votes, the most votes in favour first"`
	WomanFirst string       `json:"woman_first,omitempty" doc:"the person who is elected ahead of others because the committee needs a woman"`
}

// PersonVote is the votes that one person received.
type PersonVote struct {
	rules.Votes
	count.MissingMarks
	Elected bool   `json:"elected" doc:"whether the count elects the person; false if the person's election was declared void"`
	Missing int64  `json:"missing,omitempty" doc:"votes short of the office's need"`
	Ruled   string `json:"ruled,omitempty" doc:"what rulings have done to the person's seat, in Chinese; a recounted winner has the recounted votes"`
}

// electionBlockers returns those answers of task t whose precondition is not met, each with the reason. The
// workflow checks the same.
func (s *Service) electionBlockers(
	ctx context.Context, p procedure.Procedure, t record.Task,
) (map[procedure.Answer]cases.Blocker, error) {
	blocked := map[procedure.Answer]cases.Blocker{}
	stage, _ := p.Stage(t.Stage)
	for _, option := range stage.Options {
		if option.Requires == elections.OnDays {
			passed, err := s.findPassedDeadline(ctx, t.Case, t.Stage)
			if passed.Why != nil {
				blocked[option.Answer] = passed
			}
			if err != nil {
				return nil, err
			}
			continue
		}

		reason, first, err := s.checkPrecondition(ctx, t.Case, option.Requires)
		if err != nil {
			return nil, err
		}

		if reason.Why != "" {
			blocked[option.Answer] = cases.Blocker{
				Why:   procedure.Conflictf(reason.Code, "%s", reason.Why),
				First: first,
			}
		} else if option.Requires == elections.OnSheets {
			day, err := s.findDayOfCount(ctx, t)
			if err != nil {
				return nil, err
			}
			blocked[option.Answer] = cases.Blocker{DoneOn: day, AlwaysDated: true}
		}
	}

	return blocked, nil
}

// lastCount returns the summary of an election's last ballot and, as JSON, its full result with names; nil
// before the count.
func (s *Service) lastCount(ctx context.Context, number string) (*procedure.Counted, json.RawMessage, error) {
	ballots, err := s.Counting.ElectionBallots(ctx, number)
	if err != nil || len(ballots) == 0 || ballots[len(ballots)-1].Result == nil {
		return nil, nil, err
	}
	last := ballots[len(ballots)-1]
	counted := last.Counted()
	names, err := json.Marshal(last.Result.Concealed(s.newConcealer(ctx, number)))
	return &counted, names, err
}

// checkPrecondition returns why the precondition named by on is not met (zero if it is), and a link to the page
// where it can be met.
func (s *Service) checkPrecondition(
	ctx context.Context, number string, on procedure.Precondition,
) (h procedure.BlockReason, first *cases.FirstStep, err error) {
	switch on {
	case elections.OnSheets:
		h, err = procedure.AsBlockReason(s.checkSheetsReady(ctx, number))
		return h, &cases.FirstStep{Label: "录入计票单", Link: electionLink(number)}, err
	case elections.OnDirector:
		h, err = s.checkDirector(ctx, number)
		return h, nil, err
	case elections.OnWaivableLimit:
		h, err = procedure.AsBlockReason(s.checkLimitIsWaivable(ctx, number))
		return h, nil, err
	case elections.OnElectorate:
		f, err := s.loadRollAccess(ctx, number)
		if err != nil {
			return h, nil, err
		}
		h, err = procedure.AsBlockReason(electorate.Ready(ctx, s.Electorates, number, f.place))
		return h, &cases.FirstStep{Label: "核对选民名单", Link: electionLink(number) + "/roll"}, err
	}
	return h, nil, nil
}

// getElection returns the page of a visible election: its schedule, candidates, ballots with their sheets, and
// the user's rights.
func (s *Service) getElection(ctx context.Context, in *rest.CasePath) (*rest.Reply[ElectionBoard], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if kind, _ := s.Cases.Procedure(kase.Kind); kind.Board != procedure.Elections {
		return nil, procedure.Errorf(procedure.NotFound, "election.not_found",
			"%s不是居民委员会选举，请在「办件」中查看。", kase.Number)
	}

	cases, err := s.caseList().Rows(ctx, []record.Case{kase})
	if err != nil {
		return nil, err
	}
	board := ElectionBoard{Ballots: []ElectionBallot{}}
	franchise, err := s.loadFranchise(ctx, kase)
	if err != nil {
		return nil, err
	}

	board.Roll = franchise.Community != ""
	election, err := s.loadSchedule(ctx, kase)
	if err != nil {
		return nil, err
	}

	board.ElectionRow, board.Findings = election.row, election.findings
	if board.Findings == nil {
		board.Findings = []procedure.Finding{}
	}
	wrongBase, err := s.describeWrongBase(ctx, kase)
	if err != nil {
		return nil, err
	}
	if wrongBase != "" {
		warning := procedure.Finding{Level: procedure.Warn, Code: codeWrongBase, Message: wrongBase}
		board.Findings = append([]procedure.Finding{warning}, board.Findings...)
	}

	rulings, err := s.Terms.Rulings(ctx)
	if err != nil {
		return nil, err
	}

	board.Case, board.Rulings = cases[0], rulingsOn(rulings, kase, election.unit)
	if board.Contests, err = s.loadContests(ctx, kase); err != nil {
		return nil, err
	}
	ballots, err := s.Counting.ElectionBallots(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	who, enters, err := s.findCountActor(ctx, kase)
	if err != nil {
		return nil, err
	}
	if enters && len(ballots) > 0 {
		if enters, err = s.isFreeOfRecusal(ctx, kase, elections.OnSheets); err != nil {
			return nil, err
		}
	}

	state, err := procedure.ReadState(ctx, s.Cases.Reader, in.Number, elections.Fold)
	if err != nil {
		return nil, err
	}

	conceal := s.newConcealer(ctx, in.Number)
	for _, ballot := range ballots {
		sheets, err := s.Counting.CountSheets(ctx, in.Number, ballot.N)
		if err != nil {
			return nil, err
		}
		if ballot.Result != nil {
			ballot.Result = new(ballot.Result.Concealed(conceal))
		}

		ballot.Election.Voters = elections.Rulings(board.Rulings).TrueVoters(ballot.Election.Voters)
		view := newBallotView(ballot, election.announced, board.Rulings, sheets, who.User, enters)
		if view.Readings, view.VotesWithheld, err = s.listCountReadings(ctx, kase, ballot, sheets); err != nil {
			return nil, err
		}
		if view.VotesWithheld {
			view.withholdOwnVotes()
		}

		if err := s.addSecondTypists(ctx, kase, view.Sheets, sheets); err != nil {
			return nil, err
		}

		view.Repeated = warnOfRepeatedEntries(view.Readings)
		addStationDecisions(&view, ballot, s.Clock.Now())
		view.Closes, view.Polling = ballot.ClosesAt(), ballot.CheckPollsClosed(s.Clock.Now()) != nil
		view.Recount = recountView(ballot)

		view.MayCorrect = enters && checkReopening(state, board.Rulings, ballot.N) == nil
		if c := ballot.ClosedEarly; c != nil {
			view.ClosedEarly = &EnteredBy{c.Name, c.At}
			view.CloseDoubt, view.MayReopen =
				ballot.DoubtOnEarlyClose(sheets), enters && ballot.MayReopenPolls(s.Clock.Now())
		}
		if board.Roll {
			if err := s.addAttendance(ctx, kase, &view, ballot, sheets, franchise.Places); err != nil {
				return nil, err
			}
		}

		view.Result.markVoided(ballots)
		board.Ballots = append(board.Ballots, view)
		election.addLastBallot(&board.ElectionRow, count.Held{Ballot: ballot, Sheets: sheets})
		board.applyRulings(board.Rulings)
		board.May.Enter = enters && ballot.Result == nil
	}

	return rest.Answer(board), nil
}

// loadContests returns the offices with the candidates that the current form names.
func (s *Service) loadContests(ctx context.Context, kase record.Case) ([]ContestView, error) {
	elect := s.Hooks[kase.Kind].Elect
	if elect == nil {
		return nil, nil
	}
	filed, err := s.Cases.Filed(ctx, kase.Number)
	if err != nil {
		return nil, err
	}
	current, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return nil, err
	}
	e, _, err := elect(current, filed.Figures)
	return contestViews(e.Contests), err
}

func contestViews(contests []rules.Contest) []ContestView {
	views := make([]ContestView, 0, len(contests))
	for _, c := range contests {
		views = append(views, ContestView{c, c.Office.Label()})
	}
	return views
}

// newBallotView builds the view of a ballot for the user with the id who. enters is whether that user may enter count
// sheets.
func newBallotView(
	b count.Ballot, a confirmedResults, rulings elections.Rulings, sheets []count.Sheet, who string, enters bool,
) ElectionBallot {
	v := ElectionBallot{
		N:        b.N,
		Title:    b.Kind.Title(),
		Day:      b.Day.String(),
		Voters:   b.Election.Voters,
		Contests: contestViews(b.Contests()),
		Sheets:   []CountSheetView{},
	}

	v.Quorum, v.Outcome = quorumView(b, sheets), a.outcome(b)
	v.Optional, v.Round = b.OptionalCells(), b.Round
	for _, station := range b.Stations {
		sheet := count.SheetAt(sheets, station.Name)
		view := sheetView(sheet, station.Mobile, who, enters)
		view.Struck = station.Struck
		view.LeftOut = b.WhyLeftOut(sheet)
		v.Sheets = append(v.Sheets, view)
	}

	if b.Result != nil {
		v.Outcome = v.Outcome.afterRulings(rulings)
		v.Result = newRuledView(b, rulings, a.isConfirmed(b))
		v.Result.markMissing(b.CountedSheets(sheets))
		for i, o := range v.Result.Offices { // a ballot that is not valid has no result by office
			at := slices.IndexFunc(b.Contests(), func(c rules.Contest) bool { return c.Office == o.Office })
			if o.Seats == 0 && at >= 0 {
				v.Result.Offices[i].Seats = b.Contests()[at].Seats
			}
		}
	}

	return v
}

// markMissing marks the figures that one of the counted sheets lacks.
func (v *CountedView) markMissing(counted []rules.CountSheet) {
	for _, o := range v.Offices {
		for i, p := range o.Votes {
			o.Votes[i].MissingMarks = count.FindMissingMarks(o.Office, p.Name, counted...)
		}
	}
}

// markVoided clears Elected, and adds a note to v.Text, for each winner who is listed as barred in any ballot's
// result. v may be nil.
func (v *CountedView) markVoided(ballots []count.Ballot) {
	if v == nil {
		return
	}
	for _, o := range v.Offices {
		for i, p := range o.Votes {
			if p.Elected && slices.ContainsFunc(ballots, func(b count.Ballot) bool {
				return b.Result != nil && slices.Contains(b.Result.Barred, p.Name)
			}) {
				o.Votes[i].Elected = false
				v.Text += p.Name + "的当选已公告无效。"
			}
		}
	}
}

func newCountedView(r count.Result) *CountedView {
	v := &CountedView{
		Text:     r.Result.String(),
		Issued:   r.Sheet.Issued,
		Returned: r.Sheet.Returned,
		Offices:  []OfficeVotes{},
		Void:     r.Void,
		Doubts:   r.Doubts,
		Signed:   r.Signed,
		At:       r.At,
	}

	v.Text += strings.Join(r.Incidents, "")
	if len(r.Unlisted) > 0 {
		v.Text += strings.Join(r.Unlisted, "、") + "不在选民名单上，由街道在备案时认定是否具有被选举权。"
	}
	for _, seat := range r.Result.Seated {
		if !seat.Sitting {
			v.Seated = append(v.Seated, SeatView{seat.Name, seat.Office.Label()})
		}
	}

	for _, o := range r.Sheet.Offices {
		votes := OfficeVotes{Office: o.Office, Label: o.Office.Label()}
		var elected []string
		i := slices.IndexFunc(r.Result.Offices, func(c rules.OfficeResult) bool { return c.Office == o.Office })
		if i >= 0 {
			votes.Seats, elected = r.Result.Offices[i].Seats, r.Result.Offices[i].Elected
			votes.WomanFirst = r.Result.Offices[i].WomanFirst
		}
		for _, p := range o.Votes {
			votes.Votes = append(votes.Votes, PersonVote{Votes: p, Elected: slices.Contains(elected, p.Name)})
		}
		slices.SortStableFunc(votes.Votes, func(a, b PersonVote) int { return cmp.Compare(b.For, a.For) })
		v.Offices = append(v.Offices, votes)
	}

	return v
}
