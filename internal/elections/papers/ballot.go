package papers

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	"gongzhi/rules/identity/strokes"
)

// Ballots is one or more ballot papers (选票). None has a serial number or any other mark: the vote is secret.
type Ballots struct {
	Heading
	Round    string        `doc:"轮次" help:"如：第 2 次投票：另行选举；第一次投票时为空"`
	Day      time.Time     `doc:"投票日" help:"本次投票的日期；预选时为空"`
	Voters   string        `doc:"投票人" help:"全体有选举权的居民、每户派代表或居民代表"`
	Specimen bool          `doc:"票样" help:"本次投票已结束，仅供存档"`
	Papers   []BallotPaper `doc:"选票,required" help:"每张选票一项；各职务合用一张选票时仅有一项"`
}

// BallotPaper is one sheet.
type BallotPaper struct {
	Title        string         `doc:"票名" help:"如：选票、主任选票、预选选票"`
	Offices      []BallotOffice `doc:"职务,required" help:"该选票所列的职务"`
	Instructions []string       `doc:"说明" help:"填写方法和无效票的规则，每条一项"`
}

// BallotOffice is the part of a ballot paper for one office.
type BallotOffice struct {
	Label      string       `doc:"名称" help:"如：主任"`
	Seats      int64        `doc:"名额,required" help:"应选人数"`
	Order      string       `doc:"排列" help:"如：按姓氏笔画排列"`
	Candidates []string     `doc:"候选人,either" help:"按选票顺序排列；本项与“行”须至少使用一项"`
	WriteIns   []string     `doc:"另选栏" help:"供填写另选人的空白栏，数量与名额相同；不得另选他人时无此项"`
	Rows       []BallotLine `doc:"行,either" help:"候选人和另选栏横排，每行最多 6 格"`
}

// BallotLine is a line of boxes.
type BallotLine struct {
	Boxes []BallotBox `doc:"格,required" help:"一位候选人或一个另选栏"`
}

// BallotBox is the place of one name.
type BallotBox struct {
	Role string `doc:"类别" help:"候选人或另选他人"`
	Name string `doc:"姓名,required" help:"另选栏中为空"`
}

const boxesInLine = 6

// ballotOffice lays out c's candidates, then writeIns empty boxes, in rows of similar length. order is a caption that
// names their sorting.
func ballotOffice(label string, c rules.Contest, order string, writeIns int64) BallotOffice {
	o := BallotOffice{Label: label, Seats: c.Seats, Order: order, Candidates: c.Candidates, WriteIns: blanks(writeIns)}
	var boxes []BallotBox
	for _, name := range c.Candidates {
		if bare, remark := identity.SplitRemark(name); remark != "" { // a box is too narrow for both in one line
			name = bare + "\n（" + remark + "）"
		}
		boxes = append(boxes, BallotBox{"候选人", name})
	}

	for range writeIns {
		boxes = append(boxes, BallotBox{Role: "另选他人"})
	}
	if lines := (len(boxes) + boxesInLine - 1) / boxesInLine; lines > 0 {
		for line := range slices.Chunk(boxes, (len(boxes)+lines-1)/lines) {
			o.Rows = append(o.Rows, BallotLine{line})
		}
	}

	return o
}

const (
	byStrokes  = "按姓氏笔画排列"
	howToMark  = "赞成的，在姓名下方的空格内画“○”；反对的画“×”；不画符号的视为弃权。"
	howToWrite = "另选他人的，在“另选他人”下方填写姓名，并在姓名下方画“○”；只写姓名、不画“○”的不计票。有同名的，请在姓名后注明名单编号或住址。"
	keepSecret = "本次为无记名投票，请勿署名。请用钢笔或签字笔填写，符号须清晰。"
)

// describeOrder returns the caption for the order of a contest's candidates, or "" if their actual
// order follows no rule.
func (e election) describeOrder(r round, c rules.Contest) string {
	// A candidate who has left after the ballot papers went out is still on them, and no longer on the list.
	listed := slices.IndexFunc(e.Election.Contests, func(o rules.Contest) bool {
		standing := slices.DeleteFunc(slices.Clone(c.Candidates), func(name string) bool {
			return !slices.Contains(o.Candidates, name)
		})
		return o.Office == c.Office && slices.Equal(o.Candidates, standing)
	})
	switch {
	case len(c.Candidates) < 2:
	case r.Tie == nil && r.Election.Second:
		return "按上次投票的得票排列，补充的候选人在后"
	case r.Tie == nil && listed >= 0 && slices.Contains(e.Preselected, c.Office):
		return "按预选得票数排列"
	case strokes.InOrder(c.Candidates):
		return byStrokes
	}
	return ""
}

// ballotPaper returns the ballot paper for some of a round's contests, with its instructions.
func (e election) ballotPaper(r round, title string, contests []rules.Contest) BallotPaper {
	p := BallotPaper{Title: title, Instructions: []string{howToMark}}
	for _, c := range contests {
		writeIns := c.Seats
		if r.Tie != nil {
			writeIns = 0
		}
		p.Offices = append(p.Offices, ballotOffice(c.Office.Label(), c, e.describeOrder(r, c), writeIns))
	}

	add := func(text string) { p.Instructions = append(p.Instructions, text) }
	counted := "画“○”的人数（含另选他人）"
	if r.Tie == nil {
		add(howToWrite)
	} else {
		counted = "画“○”的人数"
		add("本次仅对得票相同的人员投票，得票多者当选，不得另选他人。")
	}

	switch rule := r.Election.Rule; {
	case len(contests) == 1:
		add(counted + "等于或少于应选名额的有效；多于应选名额的，该选票无效。")
	case rule.OvermarkVoidsAll:
		add("每个职务" + counted + "等于或少于应选名额的有效；任一职务多于应选名额的，整张选票无效。")
	default:
		add("每个职务" + counted + "等于或少于应选名额的有效；多于应选名额的，该职务部分无效，其他职务照常计票。")
	}

	if len(contests) > 1 && r.Election.Rule.DualVoidsAll {
		add("将同一人选为两个职务的，整张选票无效。")
	}
	if slices.ContainsFunc(contests, func(c rules.Contest) bool { return c.Office == rules.WomanMember }) {
		add("妇女名额仅限妇女当选，另选他人也须为妇女。")
	} else if e.Quota != "" && r.Tie == nil && !r.Election.Second {
		add(e.Quota)
	}

	add(keepSecret)
	return p
}

// listBallotPapers returns a document.Spec.List function that lists one document for each round and each repeated poll
// at a station. papers returns the ballot papers of a round; a published round without any is skipped.
func (s Source) listBallotPapers(
	title string, papers func(election, round) []BallotPaper,
) func(context.Context, document.Case) ([]document.Document[Ballots], error) {
	return listFromRecord(s, func(ctx context.Context, e election) (docs []document.Document[Ballots], err error) {
		rounds, err := s.loadRounds(ctx, e)
		for _, r := range rounds {
			if r.Known() && len(papers(e, r)) == 0 {
				continue
			}
			for _, p := range e.polls(r) {
				docs = append(docs, listOnceKnown(e.kase, p.Fact, newBallotDocument(p, title, func() Ballots {
					return Ballots{
						Heading:  e.heading(p.At),
						Round:    p.name,
						Day:      p.day.Start(),
						Voters:   r.Election.Mode.Label(),
						Specimen: p.over,
						Papers:   papers(e, r),
					}
				}))...)
			}
		}
		return docs, err
	})
}

// newBallotDocument returns the document of p's ballot papers; paper begins its title. If p.over is set, it is marked
// as a used specimen.
func newBallotDocument[T any](p poll, paper string, data func() T) document.Document[T] {
	if p.name != "" {
		paper += "（" + p.name + "）"
	}
	if p.over {
		paper += "，存档的票样"
	}
	d := newDocument(p.id, paper, data)
	d.Used = p.over
	return d
}

func (s Source) defineBallot() document.Kind {
	return document.Define(document.Spec[Ballots]{
		Key:           "election.ballot",
		Title:         "选票",
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("ballot"),
		Sample:        sampleBallots(),
		List: s.listBallotPapers("选票", func(e election, r round) []BallotPaper {
			return []BallotPaper{e.ballotPaper(r, "选票", r.Contests())}
		}),
	})
}

// defineBallotByOffice defines separate ballot papers for each office (四川 art. 27).
func (s Source) defineBallotByOffice() document.Kind {
	const title = "分职务的选票"
	return document.Define(document.Spec[Ballots]{
		Key:           "election.ballot_by_office",
		Title:         title,
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("ballot"),
		Sample:        sampleBallots(),
		List: s.listBallotPapers(title, func(e election, r round) (papers []BallotPaper) {
			if len(r.Contests()) == 1 {
				return nil
			}
			for _, c := range r.Contests() {
				papers = append(papers, e.ballotPaper(r, c.Office.Label()+"选票", []rules.Contest{c}))
			}
			return papers
		}),
	})
}

func (s Source) definePreselectionBallot() document.Kind {
	const title = "预选选票"
	return document.Define(document.Spec[Ballots]{
		Key:           "election.preselection_ballot",
		Title:         title,
		NotesReadings: true,
		Procedures:    electionKinds(),
		Template:      mustReadTemplate("ballot"),
		Sample:        sampleBallots(),
		List: listFromRecord(s, func(_ context.Context, e election) ([]document.Document[Ballots], error) {
			pre := e.Preselection
			over := pre.Held || !e.kase.State.Open()
			return listOnceKnown(e.kase, pre.Fact, newBallotDocument(poll{over: over}, title, func() Ballots {
				p := BallotPaper{
					Title: title,
					Instructions: []string{
						"本次为预选，按得票数确定正式候选人，不得另选他人。",
						howToMark,
						"每个职务画“○”的人数等于或少于应选名额的有效；多于应选名额的，该职务部分无效。",
						keepSecret,
					},
				}
				for _, c := range pre.Contests {
					p.Offices = append(p.Offices, ballotOffice(c.Office.Label()+"正式候选人", c, byStrokes, 0))
				}
				return Ballots{
					Heading:  e.heading(pre.At),
					Voters:   e.Election.Mode.Label(),
					Specimen: over,
					Papers:   []BallotPaper{p},
				}
			})), nil
		}),
	})
}

// RecallBallot is the ballot paper of a recall (罢免票).
type RecallBallot struct {
	Heading
	Round    string         `doc:"轮次" help:"如：第 2 次投票：重新投票；第一次投票时为空"`
	Day      time.Time      `doc:"投票日" help:"本次投票的日期"`
	Voters   string         `doc:"投票人" help:"全体有选举权的居民、每户派代表或居民代表"`
	Specimen bool           `doc:"票样" help:"本次投票已结束，仅供存档"`
	Members  []OfficeHolder `doc:"成员,required" help:"被提出罢免的成员"`
}

// OfficeHolder is a member of a committee.
type OfficeHolder struct {
	Name   string `doc:"姓名,required" help:"成员的姓名"`
	Office string `doc:"职务" help:"如：副主任"`
}

func (s Source) defineRecallBallot() document.Kind {
	const title = "罢免票"
	return document.Define(document.Spec[RecallBallot]{
		Key:           "election.recall_ballot",
		Title:         title,
		NotesReadings: true,
		Procedures:    []procedure.Kind{kindRecall},
		Template:      mustReadTemplate("recall_ballot"),
		Sample: RecallBallot{
			Heading: newHeading("示例社区", "居民委员会成员罢免"),
			Day:     sampleDay(),
			Voters:  rules.AllVoters.Label(),
			Members: []OfficeHolder{{"示例-丁一", "委员"}},
		},
		List: listFromRecord(s,
			func(ctx context.Context, e election) (docs []document.Document[RecallBallot], err error) {
				rounds, err := s.loadRounds(ctx, e)
				for _, r := range rounds {
					for _, p := range e.polls(r) {
						docs = append(docs, listOnceKnown(
							e.kase,
							p.Fact,
							newBallotDocument(p, title, func() RecallBallot {
								b := RecallBallot{
									Heading:  e.heading(p.At),
									Round:    p.name,
									Day:      p.day.Start(),
									Voters:   r.Election.Mode.Label(),
									Specimen: p.over,
								}
								for _, member := range e.People {
									b.Members = append(b.Members, OfficeHolder{member.Name, member.Office.Label()})
								}
								return b
							}),
						)...)
					}
				}
				return docs, err
			}),
	})
}

func sampleDay() time.Time { return calendar.Date{Year: 2026, Month: 11, Day: 22}.Start() }

func sampleContests() []rules.Contest {
	return []rules.Contest{
		{Office: rules.Chair, Seats: 1, Candidates: []string{"示例-丁一", "示例-王槐"}},
		{Office: rules.ViceChair, Seats: 1, Candidates: []string{"示例-田荫", "示例-江岸"}},
		{Office: rules.Member, Seats: 3, Candidates: []string{"示例-于梧", "示例-李桐", "示例-葛成", "示例-潘安"}},
	}
}

func sampleBallots() Ballots {
	return Ballots{
		Heading: sampleHeading(),
		Day:     sampleDay(),
		Voters:  rules.AllVoters.Label(),
		Papers:  []BallotPaper{election{}.ballotPaper(round{}, "选票", sampleContests())},
	}
}
