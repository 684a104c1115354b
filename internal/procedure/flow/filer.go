package flow

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file lets a definition refer to the filer, the person who submitted the case, and to the job role (post) in
// which they did so.

// CaseFiler names the person who filed the case. A text prints the name, a condition tests the person's post, and a
// stage or a copy can go to the person.
const CaseFiler = string(procedure.AtFiler)

const filerTitle = "发起人本人"

// Leader is the holder of a post who is in charge of some other posts (分管).
type Leader struct {
	Person NamedPerson      `json:"person" doc:"a holder of the stage's post"`
	Posts  []procedure.Role `json:"posts" doc:"a case that is filed in one of these goes to this person"`
}

// FilerValue returns the value of CaseFiler. It has a holder only if a member of staff has filed the case. Facts
// adds the unit's name.
func FilerValue(by procedure.Actor) Value {
	v := Value{Name: CaseFiler, Is: string(by.Role), Text: by.Name}
	if by.IsStaff() {
		v.Holders = []procedure.Holder{
			{Unit: by.Unit, Role: by.Role, RoleName: by.Role.Title(), User: by.User, UserName: by.Name},
		}
	}
	return v
}

// readFiler returns the value of CaseFiler for a case that was filed on day. If no condition names the post in which it
// was filed, the value's Group is the first named post that the person also held in that unit, so that switching posts
// evades no condition. Conditions thus see one post at most, as the checker assumes.
func (i FormIntake) readFiler(ctx context.Context, by procedure.Actor, day calendar.Date) (Value, error) {
	v, tested := FilerValue(by), i.Definition.TestedFilers()
	// the case is his own in any post of the unit
	if by.IsStaff() && (i.Definition.Confined || by.Role == procedure.Member) {
		v.Holders[0].Role, v.Holders[0].RoleName = "", ""
	}

	staffing, ok := i.Reads.(procedure.Staffing)
	if !ok || !by.IsStaff() || slices.Contains(tested, by.Role) {
		return v, nil
	}

	for _, post := range tested {
		people, err := staffing.Incumbents(ctx, procedure.Holder{Unit: by.Unit, Role: post}, day.String())
		if err != nil {
			return v, err
		}
		if slices.ContainsFunc(people, func(p procedure.Person) bool { return p.User == by.User }) {
			v.Group = string(post)
			break
		}
	}

	return v, nil
}

// applicantOf returns who filed the case whose form who fills in.
func applicantOf(who procedure.Filer) procedure.Actor { return cmp.Or(who.Applicant, who.Actor) }

// IsFiler reports whether w is the person who has filed the case.
func (w Who) IsFiler() bool { return w.At == CaseFiler }

// LeaderOf returns the login of the person whom w asks in a case with these values, or "" if it asks the post.
func (w Who) LeaderOf(values Values) string {
	post := procedure.Role(values.Get(CaseFiler).Is)
	return slicex.First(w.Leaders, func(l Leader) bool { return slices.Contains(l.Posts, post) }).Person.Login
}

// PeopleOf returns the people whom w asks by name in a case with these values: the filer, or those whom an
// answer has chosen.
func (d *Definition) PeopleOf(w Who, values Values) []procedure.Holder {
	if !w.IsFiler() && !d.choosesPeople(w) {
		return nil
	}
	return values.Get(w.At).Holders
}

// readsFiler reports whether the title, a line or a condition uses CaseFiler.
func (d *Definition) readsFiler() bool {
	uses := func(l *Line) bool {
		return slices.Contains(slices.Concat(l.NeededNames(), l.Issue.Variables()), CaseFiler)
	}
	return slices.Contains(slices.Concat(VariablesIn(d.Title), NamesIn(d.AllTests()...)), CaseFiler) ||
		d.HasLine(uses)
}

// FirstStarter returns the first post that may file, or "" in a draft that has none.
func (d *Definition) FirstStarter() procedure.Role {
	if len(d.Starts) == 0 {
		return ""
	}
	return d.Starts[0]
}

// IsFiledIn reports whether a case can be filed in a post.
func (d *Definition) IsFiledIn(post procedure.Role) bool {
	if post == procedure.Resident {
		return d.Public
	}
	return !post.IsAllStaff() && slices.ContainsFunc(d.Starts, func(r procedure.Role) bool { return r.Includes(post) })
}

// TestedFilers returns the posts that conditions on CaseFiler name.
func (d *Definition) TestedFilers() (posts []procedure.Role) {
	for _, t := range FlattenTests(d.AllTests()) {
		if t.Of == CaseFiler {
			posts = append(posts, slicex.Map(t.Is, func(is string) procedure.Role { return procedure.Role(is) })...)
		}
	}
	return posts
}

func (d *Definition) describeLeaders(leaders []Leader) string {
	describe := func(l Leader) string { return l.Person.Name + "分管" + phrase.Join(l.Posts, d.PostTitle) }
	return phrase.If(len(leaders) > 0, "〔"+phrase.Join(leaders, describe)+"〕")
}

// StreetCode returns the code of the only street that offers the procedure, or "".
func (d *Definition) StreetCode() string { return cmp.Or(d.Street, &NamedUnit{}).Code }

// ConcernedLevel returns the level of the units that the field Concerned names, or "" if there is no such field.
func (d *Definition) ConcernedLevel() procedure.Level {
	return cmp.Or(d.Field(d.Concerned), &Field{}).Level
}

// ResidentsLevel returns the level of the unit in which a resident's case is filed.
func (d *Definition) ResidentsLevel() procedure.Level {
	return cmp.Or(d.ConcernedLevel(), procedure.Street)
}
