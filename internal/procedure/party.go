package procedure

import (
	"cmp"
	"slices"

	"gongzhi/rules/identity"
)

// A party is somebody with a stake in a case, and is barred from judging it (recusal, 回避). This is checked for the
// acting user, however the task was assigned. Only the server refuses such a user. A workflow never does, so that
// recorded histories still replay.

// PartyKind says why a person or unit is a party to a case: "candidate", "accused".
type PartyKind string

// Party is a person, or a whole unit, with a stake in a case.
type Party struct {
	Kind PartyKind
	User string // an account; empty: the person is known by Name, or the whole Unit is meant
	Name string // the name of a person with a post in Unit
	Unit string // empty: the unit that filed the case
	Why  string // the reason as a Chinese phrase, such as 是本次选举的候选人 ("is a candidate")
}

// Person is an account with the units in which it holds a post.
type Person struct {
	User, Name string
	Units      []string
	Since      string // the civil day on which the person got the post, from Staffing.Incumbents
}

// includes reports whether a person is this party: by account, by name within the party's unit, or as any
// member of that unit.
func (p Party) includes(who Person) bool {
	if p.User != "" {
		return p.User == who.User
	}
	return slices.Contains(who.Units, p.Unit) && (p.Name == "" || identity.SameName(p.Name, who.Name))
}

// ExcludesApplicant reports whether an applicant who filed in the post filedAs is barred from acting at the stage s.
//
// Residents and the posts in p.ExOfficio are never barred. Nobody is barred from a stage that goes to the filer
// (AtFiler), or from entering a change during the execution. Others are barred unless s is their own work. That is so
// if its post could have filed the case at the same level, s.Judges is unset, and either s.Screens is unset or the post
// is filedAs.
//
// A director who is also the Party secretary (一肩挑) files as a duty. Such a person may act in the secretary's stages
// that lack Judges, if voters decide the matter or a secretary could have filed the case.
func (p Procedure) ExcludesApplicant(s Stage, filedAs Role) bool {
	if filedAs == Resident || s.Name == ConfirmationStage || slices.Contains(p.ExOfficio, filedAs) {
		return false
	}
	if s.Seat.Where == AtFiler || (s.Amends != nil && s.Amends.Executing) {
		return false
	}
	if s.ForRequester && p.isRequester(filedAs) {
		return false
	}

	director := filedAs == CommunityDirector || filedAs == ""
	if director && s.Seat.Role == PartySecretary && (p.Voters != "" || p.CanBeOpenedFor(PartySecretary)) {
		return s.Judges
	}

	// the oldest rows do not name the post
	own := p.CanBeOpenedFor(s.Seat.Role) &&
		(filedAs == "" || filedAs == Service || s.Seat.Role.Level() == filedAs.Level())
	return s.Judges || !own || (s.Screens && filedAs != "" && !filedAs.Includes(s.Seat.Role))
}

// Corrector is somebody who has corrected fields of a case, and so has written their values.
type Corrector struct {
	User   string   `json:"user" doc:"the id of the user who made the correction"`
	Role   Role     `json:"role" doc:"the post in which the user made it"`
	Fields []string `json:"fields" doc:"the names of the form's fields whose values the user has written"`
}

// ExcludesCorrector reports whether a person who has corrected fields is recused from s, as an applicant would be,
// because s approves one of those fields. The person is not recused if their post enters that field as part of its own
// stages, and s does not exist to approve it.
func (p Procedure) ExcludesCorrector(s Stage, c Corrector) bool {
	approves := func(field string) bool {
		enters := func(stage string) bool { return p.IsEnteredAt(stage, field) }
		isSubject := s.Approves && (enters("") || slices.ContainsFunc(s.Confirms, enters))
		isOwnWork := c.Role == s.Seat.Role && !isSubject && (enters(s.Name) || !enters(""))
		return s.IsReviewOf(field) && !isOwnWork
	}
	return s.CanConsent() && p.ExcludesApplicant(s, c.Role) && slices.ContainsFunc(c.Fields, approves)
}

// Recusal is who is recused from one stage of one case. The zero value excludes nobody.
type Recusal struct {
	Applicant *Actor  // nil: the stage does not judge the application
	Parties   []Party // the case's parties of the kinds that the stage excludes
}

// NewRecusal returns a Recusal that excludes the parties of the given kinds and, if judges is set, the filer.
func NewRecusal(filer Actor, judges bool, kinds []PartyKind, parties []Party) Recusal {
	var r Recusal
	if judges {
		r.Applicant = &filer
	}
	for _, party := range parties {
		if slices.Contains(kinds, party.Kind) {
			party.Unit = cmp.Or(party.Unit, filer.Unit)
			r.Parties = append(r.Parties, party)
		}
	}
	return r
}

// IsEmpty reports whether nobody is excluded.
func (r Recusal) IsEmpty() bool { return r.Applicant == nil && len(r.Parties) == 0 }

// Reason returns why a person may not act on a task whose post is in postUnit, or "" if they may. The applicant's
// colleagues may act where the post is in their own unit, as when a head approves what a clerk has filed.
func (r Recusal) Reason(who Person, postUnit string) string {
	for _, p := range r.Parties {
		if p.includes(who) {
			return cmp.Or(p.Why, "是本件的当事人")
		}
	}
	switch a := r.Applicant; {
	case a == nil:
	case who.User != "" && (who.User == a.User || who.User == a.For):
		return "是本件的申请人"
	case who.User != "" && who.User == a.Responsible:
		return "是本件来源系统的负责人"
	case who.User != "" && who.User == a.Issuer:
		return "是本件来源系统的令牌签发人"
	case postUnit != a.Unit && slices.Contains(who.Units, a.Unit):
		return "属于本件的申请单位"
	}
	return ""
}

// MustRecuse returns the refusal for a party who acts. subject is 您 or the person represented, why is
// from Recusal.Reason.
func MustRecuse(subject, why, stage string) *Error {
	return Errorf(Forbidden, "task.recused",
		"%s%s，应当回避，不得办理「%s」。请由该岗位的其他人员办理；无其他人员的，待办自动改交上一级。",
		subject, why, stage)
}

// TargetRecused returns the refusal to assign a task to a party.
func TargetRecused(h Holder, why, stage string) *Error {
	return Errorf(Invalid, "target.recused",
		"%s%s，应当回避，不得办理「%s」。请另选与本件无关的人员；需要听取对方说明的，可将说明作为附件上传。",
		h.Post(), why, stage)
}

// Electing is the kind of party of everybody with a post in a community whose election the street has opened. They are
// recused from the stages that judge the election, as they would be if the community had filed it.
const Electing PartyKind = "electing"

// ElectingIn returns one Party, of kind Electing, for all staff of the community that holds an election. It returns nil
// for an empty code, which callers pass if the community itself is the applicant.
func ElectingIn(community string) []Party {
	if community == "" {
		return nil
	}
	return []Party{{Kind: Electing, Unit: community, Why: "在本次选举的社区任职"}}
}
