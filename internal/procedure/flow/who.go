package flow

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file turns a definition's Who, which says who gets a task, into a procedure.Seat, the rule by which the server
// finds the actual people.

// NamedUnit identifies one particular unit, such as a department, by its code and its name. The name tells a reader,
// and another district, which unit was meant.
type NamedUnit struct {
	Code string `json:"code" doc:"the code of the unit; in a template a placeholder such as ?民政"`
	Name string `json:"name" doc:"a name that the unit has or had"`
}

// NamedPerson identifies one particular official, by the login and the name of that person's account.
type NamedPerson struct {
	Login string `json:"login" doc:"the account's login"`
	Name  string `json:"name" doc:"the person's name"`
}

// placedSeat converts w into a procedure.Seat. w.At must be a procedure.Where, not a field or an assignee's name.
func (w Who) placedSeat() procedure.Seat {
	seat := procedure.Seat{Role: w.Role, Where: procedure.Where(w.At), Everyone: w.Everyone}
	if len(w.Units) == 0 {
		return seat
	}
	codes := slicex.Map(w.Units, func(u NamedUnit) string { return u.Code })
	seat.Where, seat.Units = procedure.AtNamed, procedure.ListUnits(codes...)
	if w.Person != nil {
		seat.User = w.Person.Login
	}
	return seat
}

// choosesPeople reports whether a Who refers to people whom an earlier answer has chosen by name.
func (d *Definition) choosesPeople(w Who) bool {
	n := d.FindNaming(w.At)
	return n != nil && n.People > 0
}

// LocatedWho is a Who with its place in the definition.
type LocatedWho struct {
	Who
	Location Flaw
}

// AllWhos returns every Who in the definition (holders, superiors, recipients of copies), each with its
// location for flaws.
func (d *Definition) AllWhos() []LocatedWho {
	all := []LocatedWho{{d.Above, Flaw{Message: "超期上报"}}}
	if d.Schedule != nil && len(d.Schedule.Units) > 0 {
		all = append(all, LocatedWho{d.ScheduledPost(), Flaw{Message: "定期发起"}})
	}

	for _, clock := range d.Clocks {
		if clock.Late != nil {
			all = append(all, LocatedWho{
				clock.Late.Who,
				Flaw{Clock: clock.Name, Message: "时限「" + clock.Title + "」"},
			})
		}
	}

	for _, l := range d.Lines() {
		add := func(w Who) { all = append(all, LocatedWho{w, Flaw{Line: l.Name, Message: d.DisplayName(l.Name)}}) }
		if l.Copy != nil {
			add(l.Copy.Who)
		}
		if l.Show != nil && l.Show.Hearing != nil {
			add(l.Show.Hearing.Who)
		}
		if who := l.Assignee(); who != nil {
			add(*who)
		}
		if l.Ask != nil && l.Ask.Above != nil {
			add(*l.Ask.Above)
		}
		for _, w := range cmp.Or(l.Ask, &Stage{}).Also {
			add(w)
		}
	}

	return all
}

// AllPosts returns every post that the definition names, each as a Who with only a role.
func (d *Definition) AllPosts() (all []LocatedWho) {
	add := func(at Flaw, roles ...procedure.Role) {
		for _, r := range roles {
			all = append(all, LocatedWho{Who{Role: r}, at})
		}
	}

	add(Flaw{Message: "发起岗位"}, d.Starts...)
	add(Flaw{Message: "发起人条件"}, d.TestedFilers()...)
	add(Flaw{Message: "可暂停计时的岗位"}, d.Pauses)

	for _, w := range d.AllWhos() {
		add(w.Location, w.Role)
		for _, l := range w.Leaders {
			add(w.Location, l.Posts...)
		}
	}

	for _, l := range d.Lines() {
		at := Flaw{Line: l.Name, Message: d.DisplayName(l.Name)}
		if l.Enter != nil {
			add(at, l.Enter.Posts...)
		}
		for _, a := range cmp.Or(l.Ask, &Stage{}).Answers {
			if a.Names != nil {
				add(at, a.Names.Role)
			}
		}
	}

	return all
}

// UsesPost reports whether the definition names a post anywhere.
func (d *Definition) UsesPost(role procedure.Role) bool {
	return slices.ContainsFunc(d.AllPosts(), func(w LocatedWho) bool { return w.Role == role })
}

// PostTitle returns the district's title of a post.
func (d *Definition) PostTitle(r procedure.Role) string { return cmp.Or(d.PostTitles[r], r.Title()) }

// assigneeTitle returns the Chinese name for the unit or people that an answer assigns.
func (n *Naming) assigneeTitle() string {
	if n.People > 0 {
		return cmp.Or(n.Title, "选定人员")
	}
	return "承办单位"
}

func (d *Definition) describeNaming(n Naming) string {
	post := phrase.Join(n.Levels, procedure.Level.Title) + d.PostTitle(n.Role)
	if n.Least > 1 {
		return fmt.Sprintf("从%s中选择至少 %d 位、最多 %d 位作为%s", post, n.Least, n.People, n.assigneeTitle())
	}
	if n.People > 0 {
		return fmt.Sprintf("从%s中选择最多 %d 位作为%s", post, n.People, n.assigneeTitle())
	}
	return "派单至" + post
}

// DescribeWho returns the assignee w in Chinese.
func (d *Definition) DescribeWho(w Who) string {
	if n := d.FindNaming(w.At); n != nil {
		return n.assigneeTitle()
	}
	if w.IsFiler() {
		return filerTitle
	}
	if w.Leader != "" {
		return d.describeLeader(w)
	}

	where := map[string]string{
		"initiator":   "发起单位",
		"district":    "全区",
		"streets":     "所在街道",
		"communities": "所在社区",
		Unit:          "当前单位",
	}[w.At]

	switch {
	case len(w.Units) > 0:
		where = phrase.Join(w.Units, func(u NamedUnit) string { return cmp.Or(u.Name, u.Code) })
	case where == "":
		where = d.FieldDisplayName(w.At)
	}

	words := where + "的" + phrase.If(w.Everyone, "每一位") + d.PostTitle(w.Role)
	if p := w.Person; p != nil {
		words += " " + p.Name + "〔" + p.Login + "〕"
	}
	return words + d.describeLeaders(w.Leaders)
}

// DescribeSigning returns in Chinese how several people answer the stage.
func (s *Stage) DescribeSigning() string {
	if s.Sign == procedure.ByQuorum && s.Quorum != nil {
		return "会签，" + s.Quorum.String()
	}
	return signWords[s.Sign]
}

// value returns the value by which later lines refer to the holders that an answer assigned.
func (n *Naming) value(r Result) Value {
	v := Value{Name: n.As, Is: r.Named.Unit, Holders: append([]procedure.Holder{r.Named}, r.Also...)}
	v.Text = procedure.Titles(v.Holders)
	if n.People > 0 { // other people of the same unit are another value
		v.Is += phrase.Join(v.Holders, func(h procedure.Holder) string { return " " + h.User })
	}
	return v
}

// namesOffices reports whether a stage or a copy goes to an office (科室).
func (d *Definition) namesOffices() bool {
	return slices.ContainsFunc(d.AllWhos(), func(w LocatedWho) bool { return w.Role.IsOffice() })
}
