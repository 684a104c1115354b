package flow

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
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

// maxLeaders is the most leaders among whom the work of one stage may be divided.
const maxLeaders = 20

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
func (i intake) readFiler(ctx context.Context, by procedure.Actor, day calendar.Date) (Value, error) {
	v, tested := FilerValue(by), i.Definition.testedFilers()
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

func (w Who) isFiler() bool { return w.At == CaseFiler }

// LeaderOf returns the login of the person whom w asks in a case with these values, or "" if it asks the post.
func (w Who) LeaderOf(values Values) string {
	post := procedure.Role(values.Get(CaseFiler).Is)
	return slicex.First(w.Leaders, func(l Leader) bool { return slices.Contains(l.Posts, post) }).Person.Login
}

// PeopleOf returns the people whom w asks by name in a case with these values: the filer, or those whom an
// answer has chosen.
func (d *Definition) PeopleOf(w Who, values Values) []procedure.Holder {
	if !w.isFiler() && !d.ChoosesPeople(w) {
		return nil
	}
	return values.Get(w.At).Holders
}

// readsFiler reports whether the title, a line or a condition uses CaseFiler.
func (d *Definition) readsFiler() bool {
	uses := func(l *Line) bool {
		return slices.Contains(slices.Concat(l.neededNames(), l.Issue.variables()), CaseFiler)
	}
	return slices.Contains(slices.Concat(variablesIn(d.Title), namesIn(d.allTests()...)), CaseFiler) ||
		d.hasLine(uses)
}

// firstStarter returns the first post that may file, or "" in a draft that has none.
func (d *Definition) firstStarter() procedure.Role {
	if len(d.Starts) == 0 {
		return ""
	}
	return d.Starts[0]
}

// isFiledIn reports whether a case can be filed in a post.
func (d *Definition) isFiledIn(post procedure.Role) bool {
	if post == procedure.Resident {
		return d.Public
	}
	return !post.IsAllStaff() && slices.ContainsFunc(d.Starts, func(r procedure.Role) bool { return r.Includes(post) })
}

// testedFilers returns the posts that conditions on CaseFiler name.
func (d *Definition) testedFilers() (posts []procedure.Role) {
	for _, t := range flattenTests(d.allTests()) {
		if t.Of == CaseFiler {
			posts = append(posts, slicex.Map(t.Is, func(is string) procedure.Role { return procedure.Role(is) })...)
		}
	}
	return posts
}

// checkFilerTest checks that a condition on CaseFiler names posts in which a case can be filed.
func (c *checker) checkFilerTest(t Test) {
	if len(t.Is) == 0 || t.AtLeast != nil || t.MoreThan != nil || t.Share != nil || t.Before != nil || t.After != nil {
		c.addFlaw("when.value", "请选择发起人的岗位")
	}
	for _, is := range t.Is {
		if post := procedure.Role(is); !c.d.isFiledIn(post) {
			c.addFlaw("when.value", "%s无权发起本事项", c.d.postTitle(post))
		}
	}
}

// checkFilerAsHolder checks that a line which goes to the filer has a post to fall back on where no
// member of staff files.
func (c *checker) checkFilerAsHolder(in listContext) {
	switch first := c.d.firstStarter(); {
	case !c.d.Public && c.d.Schedule == nil:
	case first.IsAllStaff():
		c.addFlaw("seat.nobody",
			"居民提交或定期发起的办件，本环节由「发起岗位」中的首个岗位代办，请将具体岗位排在首位")
	default:
		c.checkWho(Who{Role: first, At: string(procedure.AtInitiator)}, in)
	}
}

// checkLeaders checks that each leader of a stage's post is a person in charge of posts that can file, and
// that no post has two.
func (c *checker) checkLeaders(w Who) {
	if len(w.Leaders) > maxLeaders || (len(w.Leaders) > 0 && (!isBuiltInPlace(w.At) || w.Person != nil || w.Everyone)) {
		c.addFlaw("seat.leaders", "仅由单个岗位办理的环节可按分工指定人员，最多 %d 位", maxLeaders)
		return
	}
	var led []procedure.Role
	for _, l := range w.Leaders {
		c.checkLength(l.Person.Name, "姓名", 100)
		if l.Person.Login == "" || len(l.Posts) == 0 {
			c.addFlaw("seat.leaders", "请选择各位领导及其分管的岗位")
		}
		for _, post := range l.Posts {
			switch {
			case !c.d.isFiledIn(post):
				c.addFlaw("seat.leaders", "%s无权发起本事项", c.d.postTitle(post))
			case slices.Contains(led, post):
				c.addFlaw("seat.leaders", "%s设有两位分管领导，请仅保留一位", c.d.postTitle(post))
			}
			led = append(led, post)
		}
	}
}

func (d *Definition) describeLeaders(leaders []Leader) string {
	describe := func(l Leader) string { return l.Person.Name + "分管" + joinWords(l.Posts, d.postTitle) }
	return textIf(len(leaders) > 0, "〔"+joinWords(leaders, describe)+"〕")
}

// sampleFilers returns the partial forms, holding only CaseFiler, from which the sample forms of a stage are built. For
// the filing there is one for each post that conditions can tell apart. A later stage keeps the filer of the form old.
func (e *explorer) sampleFilers(old Values, stage string) (all []Values) {
	if !e.isRelevant(CaseFiler) {
		return []Values{{}}
	}
	if stage != "" {
		return []Values{{old.Get(CaseFiler)}}
	}

	tested, other := e.d.testedFilers(), false
	posts := slices.Concat(e.d.Starts, tested)
	if e.d.Public {
		posts = slices.Insert(posts, 0, procedure.Resident)
	}

	for i, post := range posts {
		isTested := slices.Contains(tested, post)
		if slices.Contains(posts[:i], post) || (other && !isTested) {
			continue
		}
		other = other || !isTested
		all = append(all, Values{{Name: CaseFiler, Is: string(post), Text: e.d.postTitle(post)}})
	}

	return all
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

// checkStreet checks that the posts which file a street's own procedure exist within a street.
func (c *checker) checkStreet() {
	if c.d.Street == nil {
		return
	}
	c.checkLength(c.d.Street.Name, "街道名称", 100)
	for _, r := range c.d.Starts {
		if r.Level() == procedure.Department {
			c.addFlaw("street", "仅适用于单个街道的事项须由街道或社区岗位发起，%s不符合要求", c.d.postTitle(r))
		}
	}
}
