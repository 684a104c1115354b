package elections

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file has the routes for count sheets (计票单). A count sheet holds the figures of one polling station in one
// ballot (a round of voting). Two people enter it independently, and it counts once their entries agree.

type electionsInput struct {
	rest.Paging
	Unit string `query:"unit" maxLength:"32" doc:"the code of a unit, which includes everything below it"`
}

// BallotPath names a ballot of an election.
type BallotPath struct {
	rest.CasePath
	Ballot int `path:"ballot" minimum:"1" maximum:"99"`
}

type countInput struct {
	BallotPath
	Body CountInput
}

// CountInput is one person's entry of a polling station's count sheet.
type CountInput struct {
	Station     string            `json:"station" minLength:"1" maxLength:"30" doc:"the name of the polling station or mobile box, as the ballot's sheets give it"`
	Count       rules.CountSheet  `json:"count" doc:"the sheet's figures; offices may be empty if the entry reports every box, and too few have taken part"`
	Boxes       []count.BoxPapers `json:"boxes,omitempty" maxItems:"100" doc:"the boxes whose ballot papers were mixed with the station's. count has the station's own papers, and the votes of all. A mobile box with more papers than voters is listed too, but is not mixed and does not count"`
	LeftBlank   []count.SheetCell `json:"left_blank,omitempty" maxItems:"400" doc:"the ballot's optional cells that were not filled in. They are not compared with the other entry. Any other number that is omitted counts as 0"`
	Women       []string          `json:"women,omitempty" maxItems:"60" doc:"the names of the women among those who have votes but are not candidates"`
	Third       bool              `json:"third,omitempty" doc:"whether to enter the sheet although two others have, and differ: the entry joins the one that it equals, or replaces the older"`
	Reopens     bool              `json:"reopens,omitempty" doc:"whether to replace an agreed sheet that the session has entered; a second person then enters it again"`
	Explanation string            `json:"explanation,omitempty" maxLength:"200" text:"lines" doc:"the reason why an implausible sheet is right. Without one, such a sheet is refused with count.doubtful. It is published with the result"`
}

// CountSheetView is the count sheet of a polling station. It has no figure of another person's entry until two agree.
type CountSheetView struct {
	Station     string             `json:"station" doc:"the name of the polling station or mobile box, which identifies the sheet within the ballot"`
	Mobile      int64              `json:"mobile,omitempty" doc:"voters announced for a mobile box"`
	Struck      int64              `json:"struck,omitempty" doc:"the number of voters announced for a mobile box who are no longer on the roll, and get no ballot paper"`
	Entered     []EnteredBy        `json:"entered" doc:"the people whose entries the sheet now has, at most two"`
	MaySecond   []string           `json:"may_second,omitempty" doc:"the names of the people who may make the second entry, while the sheet has only one"`
	Mine        *CountInput        `json:"mine,omitempty" doc:"the caller's own entry. Once two people agree, it has no votes if those of a mobile box could follow from them"`
	EnteredOn   string             `json:"entered_on,omitempty" doc:"the station on whose sheet this box is entered; it then takes no sheet of its own"`
	Agreed      bool               `json:"agreed" doc:"whether two people have entered the same figures"`
	Issued      int64              `json:"issued,omitempty" doc:"the ballot papers that were issued, once two people agree"`
	Returned    int64              `json:"returned,omitempty" doc:"the ballot papers that were returned; 0 until two people agree"`
	Differences []count.Difference `json:"differences,omitempty" doc:"the figures in which the two entries differ; only for a caller who may enter sheets, and for a mobile box only if the caller has entered it"`
	Came        int                `json:"came,omitempty" doc:"voters who were noted as having collected a ballot paper there"`
	Mismatch    string             `json:"mismatch,omitempty" doc:"a note on how the ballots issued differ from came, or exceed the station's own voters, once two people agree on the sheet"`
	LeftOut     string             `json:"left_out,omitempty" doc:"the reason why the station's ballots are in no total"`
	BoxView
}

// EnteredBy is who entered a sheet.
type EnteredBy struct {
	Name string    `json:"name" doc:"the name of the person who made the entry"`
	At   time.Time `json:"at" doc:"the time of the entry"`
}

func electionLink(number string) string { return "/elections/" + url.PathEscape(number) }

// findCountActor reports whether, and as which actor, the user may enter count sheets: in a post, or as a clerk. It
// does not check recusal.
func (s *Service) findCountActor(ctx context.Context, kase record.Case) (procedure.Actor, bool, error) {
	kind, _ := s.Cases.Procedure(kase.Kind)
	by, enters, err := s.findActor(ctx, kase, access.Enterers(kind))
	if err != nil || enters || s.Hooks[kase.Kind].Elect == nil {
		return by, enters, err
	}
	return s.findClerk(ctx, kase)
}

// findClerk reports whether, and as which actor, the user is a clerk of the case today.
func (s *Service) findClerk(ctx context.Context, kase record.Case) (procedure.Actor, bool, error) {
	by, isClerk, err := s.Cases.ClerkActor(ctx, kase)
	by.Post = procedure.ClerkTitleFor(procedure.ElectionCommittee)
	return by, isClerk, err
}

// findActor reports whether, and as which actor, the user has one of the roles at an election's community or above it.
func (s *Service) findActor(
	ctx context.Context, kase record.Case, roles []procedure.Role,
) (procedure.Actor, bool, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return procedure.Actor{}, false, err
	}
	filed, err := s.Cases.Filed(ctx, kase.Number)
	if err != nil {
		return procedure.Actor{}, false, err
	}
	if s.Hooks[kase.Kind].Elect == nil {
		return procedure.Actor{}, false, nil
	}
	by, enters := access.FindVoteActor(access.From(ctx).Seats(kase.Kind), roles,
		elections.CommunityOf(filed.Facts), units)
	return by, enters, nil
}

// checkRecusal returns an error if the user is recused from the first stage with an answer that requires work (OnSheets
// or OnElectorate).
func (s *Service) checkRecusal(ctx context.Context, kase record.Case, work procedure.Precondition) error {
	kind, _ := s.Cases.Procedure(kase.Kind)
	for _, stage := range kind.Stages {
		if slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Requires == work }) {
			return s.Cases.CheckRecusal(ctx, kase.Number, stage.Name)
		}
	}
	return nil
}

// isFreeOfRecusal reports whether checkRecusal passes. Pages use it to decide which buttons to show.
func (s *Service) isFreeOfRecusal(ctx context.Context, kase record.Case, work procedure.Precondition) (bool, error) {
	h, err := procedure.AsBlockReason(s.checkRecusal(ctx, kase, work))
	return h.Why == "", err
}

// sheetView returns a station's count sheet as seen by the user with the id who, without other people's votes. enters
// is whether the user may enter sheets; mobile is the number of voters announced for a mobile box, or 0.
func sheetView(s count.Sheet, mobile int64, who string, enters bool) CountSheetView {
	v := CountSheetView{Station: s.Station, Mobile: mobile, Entered: []EnteredBy{}, Agreed: s.Agreed()}
	v.EnteredOn = s.EnteredOn
	for _, e := range []*count.Entry{s.First, s.Second} {
		if e == nil {
			continue
		}
		v.Entered = append(v.Entered, EnteredBy{e.Name, e.At})
		if e.By == who && enters && s.EnteredOn == "" {
			v.Mine = inputOf(s.Station, *e)
		}
	}

	if v.Agreed {
		v.Issued, v.Returned = s.First.Count.Issued, s.First.Count.Returned
		if v.Returned > v.Issued {
			v.Mismatch = fmt.Sprintf("收回选票比发出的多 %d 张", v.Returned-v.Issued)
		}
	}

	if enters && (mobile == 0 || v.Mine != nil) { // the lines of a mobile box name whom its voters have written in
		v.Differences = s.DifferencesFor(who)
	}
	return v
}

// addSecondTypists names, in the views of a ballot's sheets that have only one entry, who may make the second.
func (s *Service) addSecondTypists(
	ctx context.Context, kase record.Case, views []CountSheetView, sheets []count.Sheet,
) error {
	waiting := slicex.Filter(sheets, func(sheet count.Sheet) bool {
		return sheet.First != nil && sheet.Second == nil && sheet.EnteredOn == ""
	})
	if len(waiting) == 0 || !kase.State.Open() {
		return nil
	}
	typists, err := s.listTypists(ctx, kase)
	if err != nil {
		return err
	}

	for _, sheet := range waiting {
		at := slices.IndexFunc(views, func(v CountSheetView) bool { return v.Station == sheet.Station })
		if at >= 0 {
			views[at].MaySecond = slicex.FilterMap(typists, func(p procedure.Person) (string, bool) {
				return p.Name, p.User != sheet.First.By
			})
		}
	}
	return nil
}

// listTypists returns the people who may enter the count sheets of a case today.
func (s *Service) listTypists(ctx context.Context, kase record.Case) (typists []procedure.Person, _ error) {
	holders, skipped, err := s.findTypists(ctx, kase)
	if err != nil {
		return nil, err
	}

	for _, holder := range holders {
		people, err := s.Cases.Incumbents(ctx, holder, s.Clock.Today())
		if err != nil {
			return nil, err
		}
		for _, person := range people {
			if !slices.Contains(skipped, person.User) {
				typists = append(typists, person)
				skipped = append(skipped, person.User)
			}
		}
	}
	return typists, nil
}

// inputOf returns an entry as its author has sent it.
func inputOf(station string, e count.Entry) *CountInput {
	in := &CountInput{
		Station:     station,
		Count:       e.Count,
		Boxes:       slicex.Map(e.Boxes, func(box count.MixedBox) count.BoxPapers { return box.BoxPapers }),
		LeftBlank:   e.LeftBlank,
		Women:       e.Women,
		Explanation: e.Explanation,
	}
	if e.Uncounted {
		in.removeVotes()
	}
	return in
}

// removeVotes leaves only the numbers of ballot papers.
func (in *CountInput) removeVotes() {
	in.Count.Offices = []rules.OfficeCount{}
	in.LeftBlank = nil
	in.Women = nil
}

// checkSheetsReady returns a refusal while a count cannot end: the polls are open, or sheets are missing or differ.
func (s *Service) checkSheetsReady(ctx context.Context, number string) error {
	ballots, err := s.Counting.ElectionBallots(ctx, number)
	if err != nil {
		return err
	}
	if len(ballots) == 0 {
		return count.Ready(ctx, s.Counting, number)
	}
	last, now := ballots[len(ballots)-1], s.Clock.Now()
	sheets, err := s.Counting.CountSheets(ctx, number, last.N)
	if err != nil {
		return err
	}
	return cmp.Or(last.CheckPollsClosed(now), last.CheckReady(sheets), last.CheckEarlyClose(sheets, now))
}

var errNotCounting = procedure.Errorf(procedure.Forbidden, "count.forbidden",
	"仅选举委员会、本件经办人、监票人和街道可录入计票单，请交由上述人员办理。")

// requireCountActor returns the actor as which the user works on the count, or the refusal: for the wrong
// role, or for recusal.
func (s *Service) requireCountActor(ctx context.Context, kase record.Case) (procedure.Actor, error) {
	by, enters, err := s.findCountActor(ctx, kase)
	if err != nil {
		return by, err
	}
	if !enters {
		return by, errNotCounting
	}
	return by, s.checkRecusal(ctx, kase, elections.OnSheets)
}

// CloseInput is the report that everybody has voted.
type CloseInput struct {
	Issued int64 `json:"issued" minimum:"1" doc:"ballot papers that all stations together have issued"`
}

type closeInput struct {
	BallotPath
	Body CloseInput
}

// closePollsEarly records that everybody has voted, so that the sheets can be entered before the announced hour.
func (s *Service) closePollsEarly(ctx context.Context, in *closeInput) (*rest.Done, error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	by, err := s.requireCountActor(ctx, kase)
	if err != nil {
		return nil, err
	}
	came, err := s.Electorates.Came(ctx, []string{in.Number})
	if err != nil {
		return nil, err
	}

	closing := count.EarlyClose{By: by.User, Name: by.Name, At: s.Clock.Now()}
	return &rest.Done{}, s.Counting.ChangeBallot(ctx, in.Number, in.Ballot, func(b *count.Ballot) error {
		return b.CloseEarly(closing, in.Body.Issued, int64(came[in.Number][in.Ballot]))
	})
}

// reopenPolls takes back a mistaken early close.
func (s *Service) reopenPolls(ctx context.Context, in *BallotPath) (*rest.Done, error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	by, err := s.requireCountActor(ctx, kase)
	if err != nil {
		return nil, err
	}
	sheets, err := s.Counting.CountSheets(ctx, in.Number, in.Ballot)
	if err != nil {
		return nil, err
	}

	return &rest.Done{}, s.Counting.ChangeBallot(ctx, in.Number, in.Ballot, func(b *count.Ballot) error {
		return b.ReopenPolls(count.EarlyClose{By: by.User, Name: by.Name, At: s.Clock.Now()}, sheets)
	})
}

// enterCount stores the user's entry of a station's count sheet. It checks the user's role and recusal, and that the
// two entries come from two people. The last sheet that is agreed on may end the task of the count.
func (s *Service) enterCount(ctx context.Context, in *countInput) (*rest.Reply[CountSheetView], error) {
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	by, err := s.requireCountActor(ctx, kase)
	if err != nil {
		return nil, err
	}
	if err := s.checkNotHeldBack(ctx, in.BallotPath); err != nil {
		return nil, err
	}

	attendance, err := s.loadAttendance(ctx, kase, in.Ballot)
	if err != nil {
		return nil, err
	}

	entry := count.Entry{
		By:          by.User,
		Name:        by.Name,
		At:          s.Clock.Now(),
		Count:       in.Body.Count,
		Women:       in.Body.Women,
		Third:       in.Body.Third,
		Reopens:     in.Body.Reopens,
		LeftBlank:   in.Body.LeftBlank,
		Explanation: strings.Join(strings.Fields(in.Body.Explanation), " "),
		Came:        int64(attendance.Stations[in.Body.Station]),
	}

	franchise, err := s.loadFranchise(ctx, kase)
	if err != nil {
		return nil, err
	}
	entry.Assigned = attendance.AssignedTo(franchise.Places, in.Body.Station)
	for _, papers := range in.Body.Boxes {
		entry.Boxes = append(entry.Boxes, count.MixedBox{
			BoxPapers: papers,
			Came:      int64(attendance.Stations[papers.Station]),
			Assigned:  attendance.AssignedTo(franchise.Places, papers.Station),
		})
	}
	if entry, err = s.resolveWriteIns(ctx, kase, in.Ballot, entry); err != nil {
		return nil, err
	}

	var sheet count.Sheet
	err = s.Access.WithTwoPeople(ctx, access.Step{
		Title: "录入计票单",
		Case:  kase.Number,
		Unit:  kase.Unit,
	}, func(ctx context.Context) (err error) {
		sheet, err = s.Counting.EnterCount(ctx, in.Number, in.Ballot, in.Body.Station, entry)
		return err
	})
	if err != nil {
		return nil, err
	}

	if sheet.Agreed() {
		s.Cases.EndReadyTasks(ctx, in.Number)
	}
	return rest.Answer(sheetView(sheet, 0, by.User, true)), nil
}

// resolveWriteIns returns an entry for ballot n with its write-ins under the names by which they are counted. Those
// whom the roll lists as women are marked so, because the seat for a woman depends on it.
func (s *Service) resolveWriteIns(ctx context.Context, kase record.Case, n int, e count.Entry) (count.Entry, error) {
	resolve := s.Hooks[kase.Kind].ResolveWriteIns
	if resolve == nil {
		return e, nil
	}

	ballots, err := s.Counting.ElectionBallots(ctx, kase.Number)
	at := slices.IndexFunc(ballots, func(b count.Ballot) bool { return b.N == n })
	if err != nil || at < 0 {
		return e, err
	}

	if remarked := ballots[at].RemarkedWriteIns(e.Count); len(remarked) > 0 {
		_, form, err := s.Cases.FiledForm(ctx, kase.Number)
		if err != nil {
			return e, err
		}
		names, err := resolve(ctx, kase.Number, form, remarked)
		if err != nil {
			return e, err
		}
		e = e.Renamed(names)
	}

	writeIns := ballots[at].VotedWriteIns(e.Count)
	if len(writeIns) == 0 {
		return e, nil
	}
	lines, err := s.Electorates.Namesakes(ctx, kase.Number, writeIns)
	e.Women = record.AppendOnce(e.Women, slicex.Filter(writeIns, elections.IndexRoll(lines).IsWoman)...)
	return e, err
}
