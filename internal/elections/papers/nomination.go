package papers

import (
	"context"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
)

// Nominations are nomination forms (提名表), one for each nominee.
type Nominations struct {
	Heading
	Seats    string    `doc:"应选名额" help:"如：主任 1 人、委员 4 人"`
	Least    int64     `doc:"最少联名人数" help:"选民联合提名所需的最少人数"`
	Nominees []Nominee `doc:"被提名人,required" help:"每人一项；空白表仅有一项，内容均为空"`
}

// Nominee is one form. In the blank form all fields are empty.
type Nominee struct {
	Name       string    `doc:"姓名,required" help:"被提名人"`
	No         string    `doc:"编号" help:"选民名单上的编号"`
	Office     string    `doc:"职务" help:"被提名的职务"`
	Sex        string    `doc:"性别" help:"男或女"`
	Born       string    `doc:"出生年月" help:"未登记时为空"`
	Education  string    `doc:"文化程度" help:"未登记时为空"`
	Party      string    `doc:"政治面貌" help:"未登记时为空"`
	Nominator  string    `doc:"提名方式" help:"社区党组织或选民联合"`
	Signed     int64     `doc:"联名人数" help:"社区党组织提名时为 0"`
	Reason     string    `doc:"提名理由" help:"未登记时为空"`
	Nominators []string  `doc:"联名人" help:"每位联名人一项；未登记姓名的为空白项"`
	Entered    time.Time `doc:"登记日期" help:"选举委员会登记该项提名的日期"`
}

// signatureLines is how many nominators sign on a blank form, and the most empty lines on a filled one.
const signatureLines = 15

// nominations returns the template data of the nominees' nomination forms. The heading uses the name that the
// community had at time at.
func (e election) nominations(at time.Time, nominees ...Nominee) Nominations {
	return Nominations{
		Heading:  e.heading(at),
		Seats:    elections.FormatSeats(e.Election.Contests),
		Least:    e.Figures["nominators"],
		Nominees: nominees,
	}
}

func newNominee(p elections.Person) Nominee {
	n := Nominee{
		Name:       p.Name,
		No:         p.No,
		Office:     p.Office.Label(),
		Sex:        p.Sex,
		Born:       p.Born,
		Education:  p.Education,
		Party:      p.Affiliation.Label(p.Party),
		Nominator:  p.Nominator,
		Signed:     p.Signed,
		Reason:     p.Reason,
		Nominators: p.Nominators,
		Entered:    p.At,
	}
	if len(n.Nominators) == 0 {
		n.Nominators = blanks(min(p.Signed, signatureLines))
	}
	return n
}

func sampleNominations(n Nominee) Nominations {
	return Nominations{
		Heading:  sampleHeading(),
		Seats:    "主任 1 人、副主任 1 人、委员 3 人",
		Least:    10,
		Nominees: []Nominee{n},
	}
}

func (s Source) defineBlankNomination() document.Kind {
	blank := Nominee{Nominators: blanks(signatureLines)}
	return document.Define(document.Spec[Nominations]{
		Key:           "election.nomination_form",
		Title:         "提名表（空白）",
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("nomination"),
		NoArchive:     true,
		Sample:        sampleNominations(blank),
		List: listFromRecord(s, func(_ context.Context, e election) ([]document.Document[Nominations], error) {
			if !e.kase.State.Open() || e.Filed.Known() {
				return nil, nil
			}
			return listOnceKnown(e.kase, e.Seats, newDocument("", "", func() Nominations {
				return e.nominations(e.Seats.At, blank)
			})), nil
		}),
	})
}

// defineNominations defines the filled nomination forms. They name the signing voters, so they are
// guarded like the roll.
func (s Source) defineNominations() document.Kind {
	const title = "提名表"
	return document.Define(document.Spec[Nominations]{
		Key:        "election.nominations",
		Title:      title,
		Procedures: electionKinds(),
		Template:   mustReadTemplate("nomination"),
		MayRead:    s.checkVoterAccess,
		Sample: sampleNominations(Nominee{
			Name:       "示例-丁一",
			No:         "00012",
			Office:     "主任",
			Sex:        "女",
			Party:      "中共党员",
			Nominator:  "选民联合",
			Signed:     10,
			Nominators: blanks(10),
			Entered:    sampleDay(),
		}),
		List: listFromRecord(s, func(_ context.Context, e election) ([]document.Document[Nominations], error) {
			return listOnceKnown(e.kase, e.Nominated, document.Document[Nominations]{
				Data: func(ctx context.Context) (Nominations, error) {
					known, err := s.loadKnownPeople(ctx, e,
						slicex.Map(e.People, func(p elections.Person) string { return p.Name }))
					if err != nil {
						return Nominations{}, err
					}
					var all []Nominee
					for _, p := range e.People {
						if !p.At.IsZero() {
							all = append(all, newNominee(known.complete(p)))
						}
					}
					return e.nominations(e.Nominated.At, all...), s.Readings.RecordPrinting(ctx, e.kase.Case, title, "")
				},
			}), nil
		}),
	})
}
