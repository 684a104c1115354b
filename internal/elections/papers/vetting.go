package papers

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file defines the form on which departments, such as the police and the court, vet the candidates of either
// committee (联审表).

const vettingTitle = "联审表"

// Vetting holds the placeholders that the forms of both committees have.
type Vetting struct {
	Who        string   `doc:"人选名称" help:"候选人预备人选或被提名人"`
	PartyHead  string   `doc:"党籍栏" help:"表头：党组织选举为“入党时间”，居委会选举为“政治面貌”"`
	PostHead   string   `doc:"职务栏" help:"表头：党组织选举为“单位及职务”，居委会选举为“提名职务”"`
	Candidates []Vetted `doc:"人选,required" help:"每人一项，顺序与选票相同"`
	Remarks    []string `doc:"说明" help:"如：哪些人的身份证号取自其他记录"`
}

// Vetted is one candidate on the form.
type Vetted struct {
	Name      string `doc:"姓名" help:"候选人预备人选或被提名人"`
	Sex       string `doc:"性别" help:"未登记时为空"`
	Born      string `doc:"出生年月" help:"未登记或打印人无权查看时为空"`
	Card      string `doc:"身份证号" help:"未登记或打印人无权查看时为空"`
	Education string `doc:"文化程度" help:"未登记时为空"`
	Joined    string `doc:"入党时间" help:"仅党组织选举；未登记或打印人无权查看时为空"`
	Post      string `doc:"单位及职务" help:"仅党组织选举；未登记或打印人无权查看时为空"`
	Party     string `doc:"政治面貌" help:"仅居委会选举；未登记时为空"`
	Office    string `doc:"提名职务" help:"仅居委会选举"`

	isCardTaken    bool // the identity number was typed in the election of the other committee
	isCardWithheld bool // that election has the number, but the reader may not see it there
	isBornTaken    bool // the month of birth may come from the roll
}

// PartyVetting is the form of a Party election.
type PartyVetting struct {
	PartyHeading
	Vetting
}

// CommitteeVetting is the form of an election of a residents' committee.
type CommitteeVetting struct {
	Heading
	Vetting
}

// newVetted returns a candidate's row. typed is what this election's own form has.
func newVetted(name string, typed, p elections.Profile) Vetted {
	return Vetted{
		Name:        name,
		Sex:         p.SexLabel(),
		Born:        elections.FormatMonth(p.Born),
		Card:        p.Card,
		Education:   p.Education,
		isCardTaken: p.Card != "" && typed.Card == "",
		isBornTaken: p.Born != "" && typed.Born == "" && typed.Card == "",
	}
}

func newPartyVetting(rows ...Vetted) Vetting {
	return Vetting{Who: "候选人预备人选", PartyHead: "入党时间", PostHead: "单位及职务", Candidates: rows}
}

func newCommitteeVetting(rows ...Vetted) Vetting {
	return Vetting{Who: "被提名人", PartyHead: "政治面貌", PostHead: "提名职务", Candidates: rows}
}

// ParticularsField is the private field with the identity numbers, in the elections of both committees.
const ParticularsField = "particulars"

// ReadsParticulars reports whether an election keeps identity numbers in a private field, and the reader may see it.
func ReadsParticulars(p procedure.Procedure, hidden []string) bool {
	private, _ := p.Private() // a layout that cannot be read has none
	return private[ParticularsField] != nil && !slices.Contains(hidden, ParticularsField)
}

// noteWithheld adds the note of describeWithheld to the form, if the private field is hidden from the reader.
func (v *Vetting) noteWithheld(c document.Case, columns, readers string) {
	if slices.Contains(c.Hidden, ParticularsField) {
		v.Remarks = append(v.Remarks, describeWithheld(columns, readers))
	}
}

// noteSources says on the form whose identity numbers are in the other election. If a month of birth may come from
// the roll of the case rollOf, it logs a reading of that roll.
func (s Source) noteSources(ctx context.Context, v *Vetting, rollOf record.Case) error {
	names := slicex.FilterMap(v.Candidates, func(row Vetted) (string, bool) { return row.Name, row.isCardTaken })
	if len(names) > 0 {
		v.Remarks = append(v.Remarks, strings.Join(names, "、")+"的身份证号取自两委中另一项选举的登记，请核对。")
	}

	names = slicex.FilterMap(v.Candidates, func(row Vetted) (string, bool) { return row.Name, row.isCardWithheld })
	if len(names) > 0 {
		const how = "的身份证号登记在两委中另一项选举中，仅在该办件中有权查看的人员打印时显示，也可手工填写。"
		v.Remarks = append(v.Remarks, strings.Join(names, "、")+how)
	}

	if !slices.ContainsFunc(v.Candidates, func(row Vetted) bool { return row.isBornTaken }) {
		return nil
	}
	return s.Readings.RecordPrinting(ctx, rollOf, vettingTitle, "")
}

func (s Source) definePartyVetting() document.Kind {
	sample := Vetted{Name: "示例-丁一", Sex: "女", Born: "1978年5月", Joined: "2003年7月", Post: "社区党组织副书记"}
	spec := document.Spec[PartyVetting]{
		Key:       "party.vetting",
		Title:     "党组织候选人的" + vettingTitle,
		Template:  mustReadTemplate("vetting"),
		Sample:    PartyVetting{partyHeading("示例社区", 7), newPartyVetting(sample)},
		NoArchive: true,
	}
	return definePartyDocument(s, spec, func(e partyElection) []document.Document[PartyVetting] {
		return listOnceKnown(e.kase, e.Listed, document.Document[PartyVetting]{
			Data: func(ctx context.Context) (PartyVetting, error) {
				v, err := s.loadPartyVetting(ctx, e)
				return PartyVetting{e.heading(e.Listed.At), v}, err
			},
		})
	})
}

func (s Source) loadPartyVetting(ctx context.Context, e partyElection) (v Vetting, err error) {
	var known elections.Residents
	if ReadsParticulars(e.kase.Procedure, e.kase.Hidden) {
		if known, err = elections.FindResidents(ctx, s.Hooks, e.Community, e.Candidates); err != nil {
			return v, err
		}
	}

	readsCards := false
	if known.Case != "" {
		if readsCards, err = s.MayReadCards(ctx, known.Case); err != nil {
			return v, err
		}
	}

	v = newPartyVetting()
	for _, c := range e.Profiles {
		p := known.DescribePartyCandidate(c)
		isCardWithheld := !readsCards && c.Card == "" && p.Card != ""
		if isCardWithheld {
			p.Card, p.Born = "", known.WithoutCards().DescribePartyCandidate(c).Born
		}

		row := newVetted(c.Name, elections.Profile{Card: c.Card}, p)
		row.isCardWithheld = isCardWithheld
		row.Joined, row.Post = c.Joined, c.Post
		v.Candidates = append(v.Candidates, row)
	}

	v.noteWithheld(e.kase, "姓名以外的各栏", "社区党组织书记、本件经办人（办结前）、街道党工委或联审部门")
	err = s.noteSources(ctx, &v, record.Case{Number: known.Case, Title: known.Title})
	return v, err
}

// defineCommitteeVetting defines the form of a residents' committee, which is guarded like the roll. Only a reader
// of the private field gets the identity numbers.
func (s Source) defineCommitteeVetting() document.Kind {
	sample := Vetted{Name: "示例-丁一", Sex: "女", Born: "1978年5月", Party: "中共党员", Office: "主任"}
	return document.Define(document.Spec[CommitteeVetting]{
		Key:        "election.vetting",
		Title:      "居委会被提名人的" + vettingTitle,
		Procedures: electionKinds(),
		Template:   mustReadTemplate("vetting"),
		MayRead:    s.checkVoterAccess,
		Sample:     CommitteeVetting{sampleHeading(), newCommitteeVetting(sample)},
		NoArchive:  true,
		List: listFromRecord(s, func(_ context.Context, e election) ([]document.Document[CommitteeVetting], error) {
			return listOnceKnown(e.kase, e.Nominated, document.Document[CommitteeVetting]{
				Data: func(ctx context.Context) (CommitteeVetting, error) {
					v, err := s.loadCommitteeVetting(ctx, e)
					return CommitteeVetting{e.heading(e.Nominated.At), v}, err
				},
			}), nil
		}),
	})
}

func (s Source) loadCommitteeVetting(ctx context.Context, e election) (v Vetting, err error) {
	known, err := s.loadKnownPeople(ctx, e, slicex.Map(e.People, func(p elections.Person) string { return p.Name }))
	if err != nil {
		return v, err
	}

	v = newCommitteeVetting()
	for _, contest := range e.Election.Contests {
		for _, name := range contest.Candidates {
			entered := known.entered[name]
			p, isCardWithheld := known.describe(name, entered)
			if !ReadsParticulars(e.kase.Procedure, e.kase.Hidden) {
				p.Card = "" // the Party election may have told it
			}

			row := newVetted(name, entered, p)
			row.isCardWithheld = isCardWithheld
			row.Party, row.Office = p.PartyLabel(), contest.Office.Label()
			v.Candidates = append(v.Candidates, row)
		}
	}

	v.noteWithheld(e.kase, "身份证号及据此得出的出生年月", "选举委员会、本件经办人（办结前）或街道社区办")
	err = s.noteSources(ctx, &v, e.kase.Case)
	return v, err
}
