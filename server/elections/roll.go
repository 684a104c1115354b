package elections

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file serves the voters' roll (选民名单) of an election, the list of who may vote, and decides who may read or
// change it. The franchise is the set of rules that say who is eligible.

// ElectorateView is the voters' roll of an election: its state, its versions and the objections to it.
type ElectorateView struct {
	electorate.Roll
	Groups          []electorate.ResidentGroup `json:"groups"`
	Versions        []electorate.Edition       `json:"versions" doc:"the versions of the roll, newest first"`
	Objections      []electorate.Appeal        `json:"objections"`
	Struck          []electorate.Struck        `json:"struck,omitempty" doc:"the people who have been struck off since the roll was published"`
	Eligible        []electorate.Elector       `json:"eligible,omitempty" doc:"the people whom the import has left out, and who may vote since election day was put off; the no of each is a key for a correction's admit"`
	Twice           []TwiceView                `json:"twice" doc:"the people who are on the roll of another community too; the roll is settled only when nobody is"`
	Readings        []roll.Reading             `json:"readings" doc:"the occasions on which somebody has seen who is on the roll, newest first, at most 50; empty for whoever may not know it"`
	May             ElectorateRights           `json:"may"`
	Representatives int64                      `json:"representatives,omitempty" doc:"the number of the listed representatives, if only they vote and the roll holds other residents too"`
	Previous        *electorate.Former         `json:"former,omitempty" doc:"the last roll of the community, which a by-election can take over"`
}

// TwiceView is a person who is on two rolls.
type TwiceView struct {
	No        string `json:"no"`
	Name      string `json:"name"`
	Community string `json:"community" doc:"the name of the other community"`
}

// ElectorateRights is what the session may do with a roll.
type ElectorateRights struct {
	People  bool `json:"people" doc:"whether the caller may see who is on the roll"`
	Change  bool `json:"change" doc:"whether the caller may import the roll, correct it, and note and answer objections"`
	Restore bool `json:"restore,omitempty" doc:"whether the caller may strike off, add and restore single people, even if the roll is settled"`
}

// rollAccess is the roll of an election together with the current user's rights to it.
type rollAccess struct {
	kase  record.Case
	rules elections.Franchise
	place electorate.Place
	by    procedure.Actor
	may   ElectorateRights
}

// loadFranchise returns the eligibility rules for a case's roll, or the zero value if the case has no roll.
func (s *Service) loadFranchise(ctx context.Context, kase record.Case) (elections.Franchise, error) {
	readFranchise := s.Hooks[kase.Kind].Franchise
	if readFranchise == nil {
		return elections.Franchise{}, nil
	}
	filed, form, err := s.Cases.FiledForm(ctx, kase.Number)
	if err != nil {
		return elections.Franchise{}, err
	}
	of, err := readFranchise(form, filed.Figures)
	of.ResidenceLaw = filed.Sources.Citation(elections.ResidenceFigure)
	return of, err
}

var errNoElectorate = procedure.Errorf(procedure.NotFound, electorate.CodeNone, "本办件无选民名单。")

// loadRollAccess returns the rules of a visible case's roll and the user's rights to it. It refuses a case
// that has no roll.
func (s *Service) loadRollAccess(ctx context.Context, number string) (f rollAccess, err error) {
	if f.kase, err = s.Access.VisibleCase(ctx, number); err != nil {
		return f, err
	}
	if f.rules, err = s.loadFranchise(ctx, f.kase); err != nil {
		return f, err
	}
	if f.rules.Community == "" {
		return f, errNoElectorate
	}
	f.place = electorate.Place{District: f.kase.District, Community: f.rules.Community, Day: f.rules.Day.String()}
	return s.addRollRights(ctx, f)
}

// addRollRights returns f with the user's rights to the roll, and the actor as which the user has them.
func (s *Service) addRollRights(ctx context.Context, f rollAccess) (rollAccess, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return f, err
	}

	kind, _ := s.Cases.Procedure(f.kase.Kind)
	seats := access.From(ctx).Seats(f.kase.Kind)
	f.by, f.may.Change = access.FindVoteActor(seats, append(slices.Clip(kind.Organisers), procedure.StreetOffice),
		f.rules.Community, units)
	if !f.may.Change {
		if f.by, f.may.Change, err = s.findClerk(ctx, f.kase); err != nil {
			return f, err
		}
	}
	if f.may.Change {
		f.may.People = true
		return f, nil
	}

	f.by, f.may.People = access.FindVoteActor(seats, access.Enterers(kind), f.rules.Community, units)
	f.may.People = f.may.People || access.From(ctx).Has(procedure.Auditor)
	return f, nil
}

var errElectorate = procedure.Errorf(procedure.Forbidden, "electorate.forbidden",
	"仅选举委员会、本件经办人和街道可更改选民名单，请交由上述人员办理。")

// authorizeRollChange is loadRollAccess, but returns an error unless the user may change the roll now.
func (s *Service) authorizeRollChange(ctx context.Context, number string) (rollAccess, error) {
	f, err := s.loadRollAccess(ctx, number)
	switch {
	case err != nil:
		return f, err
	case !f.may.Change:
		return f, errElectorate
	case !f.kase.State.Open():
		return f, procedure.Errorf(procedure.Conflict, electorate.CodeSettled, "选举已办结，选民名单无法修改。")
	case f.rules.Mode == "":
		return f, procedure.Errorf(procedure.Conflict, electorate.CodeNone,
			"选举方式（全体选民、每户代表或居民代表选举）尚未确定。请先在办件中登记选举方式，再导入名单。")
	}
	return f, s.checkRecusal(ctx, f.kase, elections.OnElectorate)
}

// getElectorate returns the state, versions and groups of a roll. It adds objections, duplicates and the access log
// only for a user who may see the voters.
func (s *Service) getElectorate(ctx context.Context, in *rest.CasePath) (*rest.Reply[ElectorateView], error) {
	f, err := s.loadRollAccess(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	if f.may.Change {
		if f.may.Change, err = s.isFreeOfRecusal(ctx, f.kase, elections.OnElectorate); err != nil {
			return nil, err
		}
	}

	v := ElectorateView{May: f.may, Twice: []TwiceView{}}
	if v.Roll, err = s.Electorates.Electorate(ctx, in.Number); err != nil {
		return nil, err
	}
	base, imported, err := s.loadBase(ctx, f.kase)
	if err != nil {
		return nil, err
	}
	if base.IsList() && imported > base.Listed() {
		v.Representatives = base.Listed()
	}
	if v.Versions, err = s.Electorates.ElectorateVersions(ctx, in.Number); err != nil {
		return nil, err
	}
	if v.Groups, err = s.Electorates.ElectorateGroups(ctx, in.Number); err != nil {
		return nil, err
	}

	if v.Version == 0 && f.may.Change {
		if v.Previous, err = s.findPreviousRoll(ctx, f); err != nil {
			return nil, err
		}
	}

	v.May.People = f.may.People && !v.Anonymous
	if !v.May.People {
		return rest.Answer(v), nil // objections and duplicates contain names
	}
	if err := s.addStruck(ctx, f.kase, &v); err != nil {
		return nil, err
	}
	if err := s.addEligible(ctx, f, &v); err != nil {
		return nil, err
	}
	if v.Readings, err = s.Readings.Of(ctx, in.Number); err != nil {
		return nil, err
	}
	if v.Objections, err = s.Electorates.RollObjections(ctx, in.Number); err != nil || v.Settled || v.Version == 0 {
		return rest.Answer(v), err
	}

	twice, err := electorate.FindDuplicates(ctx, s.Electorates, in.Number, f.place)
	if err != nil {
		return nil, err
	}
	v.Twice, err = s.duplicateViews(ctx, twice)
	return rest.Answer(v), err
}

// duplicateViews converts voters who are on another community's roll too to their API form, with that community's name.
func (s *Service) duplicateViews(ctx context.Context, found []electorate.Twice) ([]TwiceView, error) {
	units, err := s.Access.Units(ctx)
	views := make([]TwiceView, len(found))
	for i, t := range found {
		views[i] = TwiceView{No: t.No, Name: t.Name, Community: units[t.Community].Name}
	}
	return views, err
}

type rollVotersInput struct {
	rest.CasePath
	rest.Paging
	Group         string `query:"group" maxLength:"30"`
	Text          string `query:"text" maxLength:"50" doc:"part of a name, a home or a number"`
	IsForPrinting bool   `query:"print" doc:"the list is printed, which is put on record each time"`
}

// listRollVoters returns a page of voters to a user who may see them, and logs that the roll was read or printed.
func (s *Service) listRollVoters(
	ctx context.Context, in *rollVotersInput,
) (*rest.Reply[record.Page[electorate.Elector]], error) {
	f, err := s.loadRollAccess(ctx, in.Number)
	switch {
	case err != nil:
		return nil, err
	case !f.may.People:
		return nil, errRollPersons
	}

	voters, err := s.Electorates.RollVoters(ctx, in.Number, electorate.Filter{Group: in.Group, Text: in.Text},
		in.After, in.Limit+1)
	if err != nil {
		return nil, err
	}

	if in.IsForPrinting {
		err = s.Readings.RecordPrinting(ctx, f.kase, "选民名单", in.After)
	} else {
		err = s.Readings.Read(ctx, f.kase)
	}

	if err != nil {
		return nil, err
	}
	page := record.Page[electorate.Elector]{Items: voters}
	if len(voters) > in.Limit {
		page.Items = voters[:in.Limit]
		page.Next = voters[in.Limit-1].No
	}

	for i, v := range page.Items {
		page.Items[i] = v.ForDisplay()
	}
	return rest.Answer(page), nil
}

// CorrectionInput is a request to strike off and add individual voters, or to restore some.
type CorrectionInput struct {
	Strike  []string               `json:"strike,omitempty" maxItems:"100" doc:"numbers of those who are struck off"`
	Add     []electorate.Enrolment `json:"add,omitempty" maxItems:"100"`
	Restore []string               `json:"restore,omitempty" maxItems:"100" doc:"keys of those who were struck off and are put back"`
	Admit   []string               `json:"admit,omitempty" maxItems:"1000" doc:"keys of those of the roll's eligible people who are added"`
	Why     string                 `json:"why" minLength:"1" blank:"no" maxLength:"200"`
}

// CorrectionView is the version of a roll that a correction has created.
type CorrectionView struct {
	electorate.Edition
	Warnings []string `json:"warnings,omitempty" doc:"warnings about nominees who were struck off, or a change that is not published"`
}

// correctElectorate strikes voters off a roll and adds others, as a new version. It checks the user's right and each
// added voter's eligibility.
func (s *Service) correctElectorate(
	ctx context.Context, in *rest.CaseBody[CorrectionInput],
) (*rest.Reply[CorrectionView], error) {
	f, err := s.authorizeRollChange(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	add, err := s.findAdmitted(ctx, f, in.Body)
	if err != nil {
		return nil, err
	}
	if len(in.Body.Restore) > 0 {
		v, err := s.restoreVoters(ctx, f, in.Body)
		return rest.Answer(v), err
	}
	if len(in.Body.Strike)+len(in.Body.Add)+len(add) == 0 {
		return nil, procedure.Invalidf("electorate.correction", "请选择除名人员或填写补登人员。")
	}

	o, err := s.loadRollReadOptions(ctx, f)
	if err != nil {
		return nil, err
	}

	for _, e := range in.Body.Add {
		voter, err := e.Voter(o)
		if err != nil {
			return nil, err
		}
		add = append(add, voter)
	}

	if f.rules.Mode == rules.HouseholdReps {
		if err := electorate.CheckHouseholds(ctx, s.Electorates, in.Number, in.Body.Strike, add); err != nil {
			return nil, err
		}
	}

	var v CorrectionView
	if v.Warnings, err = s.warnOfStruckNominees(ctx, f, in.Body.Strike); err != nil {
		return nil, err
	}
	ofProxies, err := s.warnOfStruckProxies(ctx, f, in.Body.Strike)
	if err != nil {
		return nil, err
	}

	ofBase, err := s.warnOfUnchangedBase(ctx, f, in.Body)
	if err != nil {
		return nil, err
	}

	v.Warnings = slices.Concat(v.Warnings, ofProxies, ofBase)
	return rest.ReplyOf(s.storeCorrection(ctx, f, in.Body, add, v))
}

// storeCorrection stores the new version of a roll, and returns v with it. A settled roll can be corrected until the
// poll, and that is published at once.
func (s *Service) storeCorrection(
	ctx context.Context, f rollAccess, in CorrectionInput, add []electorate.Elector, v CorrectionView,
) (CorrectionView, error) {
	number := f.kase.Number
	roll, err := s.Electorates.Electorate(ctx, number)
	if err != nil {
		return v, err
	}

	edition := electorate.Edition{Why: in.Why, By: f.by.Title(), At: s.Clock.Now()}
	if roll.Settled {
		if edition.BeforePoll, err = s.isBeforePoll(ctx, number); err != nil {
			return v, err
		}
		edition.BeforePoll = edition.BeforePoll || len(in.Admit) > 0 // see listEligible
		if err := s.checkOnNoOtherRoll(ctx, f, add); err != nil {
			return v, err
		}
	}

	if v.Edition, err = s.Electorates.CorrectElectorate(ctx, number, in.Strike, add, edition); err != nil {
		return v, err
	}
	if err := s.reportManyStruck(ctx, f, v.Voters); err != nil { // the roll has changed, so the request must not fail
		s.Logger.WarnContext(ctx, "tell the street of struck voters", "case", number, "error", err)
	}

	if !roll.Settled {
		return v, nil
	}
	var changes []string
	if len(in.Strike) > 0 {
		changes = append(changes, fmt.Sprintf("除名 %d 人", len(in.Strike)))
	}
	if len(add) > 0 {
		changes = append(changes, fmt.Sprintf("补登 %d 人", len(add)))
	}

	v.Warnings = append(v.Warnings,
		s.publishRollChange(ctx, f, v.Version, "经核实，"+strings.Join(changes, "，")+"。")...)
	return v, nil
}

// warnOfStruckNominees returns a warning for each nominee whose roll number is in strike.
func (s *Service) warnOfStruckNominees(
	ctx context.Context, f rollAccess, strike []string,
) (warnings []string, err error) {
	names := slicex.Map(f.rules.Nominees, func(p elections.RollLine) string { return p.Name })
	lines, err := s.Electorates.Namesakes(ctx, f.kase.Number, names)
	roll := elections.IndexRoll(lines)
	for _, p := range f.rules.Nominees {
		if meant := roll.Find(p.Name, p.No); len(meant) == 1 && slices.Contains(strike, meant[0].No) {
			warnings = append(
				warnings,
				p.Name+
					"是本次选举的被提名人。不再具有被选举权的，请在「正式候选人」中移除；正式候选人已公布的，请街道办理「取消候选人资格」。",
			)
		}
	}
	return warnings, err
}

// RollObjectionInput is an objection to the roll, made at the counter or in writing.
type RollObjectionInput struct {
	Who   string `json:"who" minLength:"1" blank:"no" maxLength:"50"`
	Voter string `json:"voter,omitempty" maxLength:"10" doc:"number on the roll; empty: somebody who is missing"`
	Text  string `json:"text" minLength:"1" blank:"no" maxLength:"2000" text:"lines"`
}

// addRollObjection stores an objection to a roll, with the last day for deciding it. The user must be allowed
// to change the roll.
func (s *Service) addRollObjection(
	ctx context.Context, in *rest.CaseBody[RollObjectionInput],
) (*rest.Reply[electorate.Appeal], error) {
	f, err := s.authorizeRollChange(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	filed, err := s.Cases.Filed(ctx, f.kase.Number)
	if err != nil {
		return nil, err
	}

	within := calendar.Within(calendar.Period{N: int(filed.Figures["objection_decision"]), Unit: calendar.Day})
	due, err := cal.Deadline(s.Clock.Now(), within, nil)
	if err != nil {
		return nil, err
	}

	struck, err := s.listRestorable(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	o, err := s.Electorates.AddRollObjection(ctx, in.Number, electorate.Appeal{
		ID:              rand.Text(),
		Who:             in.Body.Who,
		Voter:           in.Body.Voter,
		Text:            in.Body.Text,
		At:              s.Clock.Now(),
		Due:             due.Day.String(),
		AgainstStriking: len(struck) > 0,
	})
	return rest.Answer(o), err
}

type answerRollObjectionInput struct {
	rest.CasePath
	ID   string `path:"id" maxLength:"80"`
	Body roll.ObjectionAnswer
}

// answerRollObjection stores the answer to an objection. Upholding one against a removal restores the voter.
// The user must be allowed to change the roll.
func (s *Service) answerRollObjection(ctx context.Context, in *answerRollObjectionInput) (*rest.Done, error) {
	f, err := s.authorizeRollChange(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if in.Body.Upheld {
		if err := s.restoreObjector(ctx, f, in.ID); err != nil {
			return nil, err
		}
	}
	now := s.Clock.Now()
	return &rest.Done{}, s.Electorates.AnswerRollObjection(ctx, in.Number,
		electorate.Appeal{ID: in.ID, Answer: in.Body.Answer, Upheld: in.Body.Upheld, Answered: &now, By: f.by.Title()})
}
