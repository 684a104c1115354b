package polls

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file defines the documents that are printed in bulk for a poll: the letters with each voter's personal voting
// code, the paper ballots, and the lists for door-to-door visits.

// batchSize is how many voter numbers one printout covers. It bounds the time of a request and the pages in a browser.
const batchSize = 2000

// lettersKey is the document kind of the letters with the voting codes.
const lettersKey = "poll.letters"

// sheetsKey is the document kind of the paper ballots.
const sheetsKey = "poll.sheets"

// visitsKey is the document kind of the canvassers' lists.
const visitsKey = "poll.visits"

var (
	//go:embed templates/letters.txt
	lettersTemplate string
	//go:embed templates/sheets.txt
	sheetsTemplate string
	//go:embed templates/visits.txt
	visitsTemplate string
)

type printedPoll struct {
	Project   string `doc:"项目" help:"小区和表决的名称"`
	Question  string `doc:"表决事项" help:"提请表决的问题"`
	Effect    string `doc:"通过以后" help:"实施内容、费用及资金来源"`
	Organiser string `doc:"组织单位" help:"如：听雨花园业主委员会"`
	Place     string `doc:"联系地点" help:"交回表决票、提出异议的地点"`
	Phone     string `doc:"联系电话" help:"组织单位的电话"`
	Opens     string `doc:"开始时间" help:"表决开始时间"`
	Closes    string `doc:"截止时间" help:"表决截止时间"`
	Rule      string `doc:"怎样算通过" help:"计票单位和各项比例"`
	Spoiled   string `doc:"无法辨认的票" help:"多选、不选或涂改无法辨认的表决票如何计算"`
	Revisable bool   `doc:"可以更改" help:"网上票在截止前可更改"`
	ByReceipt bool   `doc:"须凭回执" help:"查看、更改网上票须凭回执"`
	ByProxy   bool   `doc:"可以委托" help:"可书面委托他人表决"`
	Personal  string `doc:"个人信息告知" help:"个人信息的收集范围和保存期限"`
	Link      string `doc:"公示网址" help:"公告和结果的网页"`
}

type printedVoter struct {
	No      string   `doc:"票号,required" help:"如：0001"`
	Names   []string `doc:"姓名" help:"房屋共有的，列出全部共有人"`
	Speaker string   `doc:"代表人" help:"代表共有人或未成年人表决的人员；仅有本人时为空"`
	Address string   `doc:"地址" help:"如：1号楼1单元101室"`
	Units   string   `doc:"合计各处" help:"名下多处房产合计一票时，各处房产的编号；仅有一处时为空"`
	Area    string   `doc:"面积" help:"专有部分面积（平方米）；不按面积计票时为空"`
}

// printout is the data of a document for many voters, with one T for each voter or building.
type printout[T any] struct {
	printedPoll
	ReadBy string `doc:"谁看得到选择,required" help:"表决前须告知表决人的保密范围"`
	Items  []T    `doc:"各项,required" help:"通知信和表决票每户一项，走访单每栋楼一项"`
}

type printedLetter struct {
	printedVoter
	Code string         `doc:"投票口令,required" help:"16 位投票码，是该户网上表决的凭证"`
	Page string         `doc:"投票网址" help:"输入投票码的网页"`
	QR   document.Image `doc:"二维码" help:"扫码可打开该户的表决票，四周须留白"`
}

type printedSheet struct {
	printedVoter
	QR document.Image `doc:"二维码" help:"录入时扫码可获取票号，四周须留白"`
}

type printedVisit struct {
	printedVoter
	Contact string `doc:"电话" help:"清册上的联系电话"`
	Ballot  string `doc:"交票情况" help:"已交票但待复录或未计入的，予以注明；其余为空"`
}

type printedBuilding struct {
	Name   string         `doc:"楼栋" help:"如：3 号楼"`
	Count  int            `doc:"票数" help:"本楼栋所列的表决人数"`
	Voters []printedVisit `doc:"表决人,required" help:"按票号排列"`
}

var samplePoll = printedPoll{
	Project:   "示例花园外墙改造",
	Question:  "是否同意《示例花园外墙改造方案》？",
	Effect:    "预算 60 万元，从维修资金列支。",
	Organiser: "示例花园业主委员会",
	Place:     "示例社区服务站",
	Phone:     "010-5550100",
	Opens:     "2026年11月2日（周一） 00:00",
	Closes:    "2026年11月16日（周一） 24:00",
	Revisable: true,
	ByReceipt: true,
	ByProxy:   true,
	Rule:      "参与和同意的人数、面积均须达到规定的比例。",
	Spoiled:   polls.SpoiledRuleText,
	Personal:  "清册上的个人信息仅用于本次表决。",
	Link:      "https://vote.example.cn/gs/XW-0001",
}

// documents returns the printouts of a poll. None is archived: they hold voting codes or names in bulk, or
// are signed by hand.
func (h *Handlers) documents() []document.Kind {
	voter := printedVoter{No: "0001", Names: []string{"示例-陈一"}, Address: "1号楼1单元101室", Area: "80.00"}
	code, _ := document.QRCode("示例", 36) // only a long text fails
	letter := printedLetter{
		printedVoter: voter,
		Code:         "0000-0000-0000-0000",
		Page:         "https://vote.example.cn/v",
		QR:           code,
	}
	letters := definePrintout(h, lettersKey, "表决通知信", lettersTemplate, h.loadForPrinting, h.issuePrintedLetters, letter)

	return []document.Kind{
		h.pairWithSheets(letters),
		definePrintout(h, sheetsKey, "表决票", sheetsTemplate, h.loadForPrinting, h.buildPrintedSheets,
			printedSheet{voter, code}),
		definePrintout(
			h,
			visitsKey,
			"走访单",
			visitsTemplate,
			h.loadForRollAccess,
			h.buildVisitLists,
			printedBuilding{
				Name:   "1 号楼",
				Count:  1,
				Voters: []printedVisit{{printedVoter: voter, Contact: "13900000000"}},
			},
		),
		h.defineTallySheet(),
	}
}

// definePrintout returns a kind of document that is made from the roll, one for each batch of voters. Each printing is
// written to the audit log. load must refuse a session that may not print it, and return a conflict while it cannot be
// printed at all. fill builds the items for a batch.
func definePrintout[T any](
	handlers *Handlers,
	key, title, template string,
	load func(context.Context, string) (loadedPoll, error),
	fill func(context.Context, loadedPoll, ballot.VoterFilter, []ballot.Voter) ([]T, error),
	sample T,
) document.Kind {
	read := func(ctx context.Context, m loadedPoll, f ballot.VoterFilter, after string) (out printout[T], err error) {
		voters, err := handlers.Store.Voters(ctx, m.poll.Number, f, after, int(m.poll.Voters))
		if err != nil {
			return out, err
		}
		if len(voters) == 0 {
			return out, procedure.Conflictf("poll.nobody", "暂无符合条件且需打印%s的住户。", title)
		}
		out.printedPoll, err = handlers.describePoll(ctx, m.poll)
		if err != nil {
			return out, err
		}
		if err := handlers.Readings.RecordPrinting(ctx, m.kase, title, ""); err != nil {
			return out, err
		}
		if m.poll.LegalKind == ballot.Resident {
			out.Rule = describeRuleInNumbers(m.poll)
		}
		out.ReadBy = describeSecrecy(key, m.poll)
		out.Items, err = fill(ctx, m, f, voters)
		return out, err
	}
	return document.Define(document.Spec[printout[T]]{
		Key:        key,
		Title:      title,
		Procedures: pollProcedures,
		Template:   template,
		NoArchive:  true,
		Sample: printout[T]{
			printedPoll: samplePoll,
			ReadBy:      describeSecrecy(key, ballot.Poll{}),
			Items:       []T{sample},
		},
		MayRead: func(ctx context.Context, c document.Case) error {
			if _, err := load(ctx, c.Number); !isConflict(err) {
				return err
			}
			return nil
		},
		List: func(ctx context.Context, c document.Case) (docs []document.Document[printout[T]], err error) {
			m, err := load(ctx, c.Number)
			p := m.poll
			switch {
			case err != nil && !isConflict(err):
				return nil, err
			case err != nil && p.Platform != "", !p.Frozen && !isRunning(p):
				return nil, nil
			case err != nil, !p.Frozen:
				return append(docs, document.Document[printout[T]]{
					ID:       "1",
					WaitsFor: "清册确定且表决公告发布后",
					Used:     p.Frozen && !isPrintable(p),
				}), nil
			}

			f := ballot.VoterFilter{
				Building: c.Filter["building"],
				Silent:   c.Filter["silent"] == "true",
				Text:     c.Filter["text"],
			}

			all, size := int(p.Voters), batchSize
			if f.Building != "" || f.Text != "" { // few voters, from anywhere in the roll
				size = all
			}

			skipped, last := selectVoters(c.Filter["voter"], all)
			for done := skipped; done < last; done += size {
				batch := f
				batch.Last = ballot.VoterNo(min(done+size, last), all)
				d := document.Document[printout[T]]{
					ID: strconv.Itoa(len(docs) + 1),
					At: handlers.Clock.Now(),
					Data: func(ctx context.Context) (printout[T], error) {
						return read(ctx, m, batch, ballot.VoterNo(done, all))
					},
				}
				if last-skipped > size {
					d.Title = fmt.Sprintf("%s（%s 至 %s 号）", title, ballot.VoterNo(done+1, all), batch.Last)
				}
				docs = append(docs, d)
			}

			return docs, nil
		},
	})
}

// selectVoters returns the range of a roll of all voters that a ballot number selects: how many voters come before it,
// and its last one. An empty number selects all, and an unknown one nobody.
func selectVoters(no string, all int) (skipped, last int) {
	if no == "" {
		return 0, all
	}
	n, err := strconv.Atoi(no)
	if err != nil || n < 1 || n > all {
		return 0, 0
	}
	return n - 1, n
}

// describeRuleInNumbers tells voters how many of the frozen roll must agree, and how those count who do not vote.
func describeRuleInNumbers(p ballot.Poll) string {
	text := p.Rule.Title + "，即" + strings.Join(p.Rule.Plain(p.Options.Counting, p.All), "")
	for _, condition := range p.Rule.Conditions {
		text += "另须：" + condition + "。"
	}
	return text + p.Rule.Silent.Label() + "。" + p.Rule.Silent.Warning()
}

// describeSecrecy says on the printout with a key who can read a voter's choice. A paper ballot has the one sentence
// that stands beside the choices on the phone.
func describeSecrecy(key string, p ballot.Poll) string {
	switch key {
	case sheetsKey:
		return p.Caution()
	case visitsKey:
		return describeReadersAtDoor(p)
	}
	return describeWhoReadsChoices(p)
}

func isConflict(err error) bool {
	refusal := procedure.AsError(err)
	return refusal != nil && refusal.Kind == procedure.Conflict
}

// describePoll returns the template data about a poll that all its printouts share.
func (h *Handlers) describePoll(ctx context.Context, p ballot.Poll) (printedPoll, error) {
	office, err := h.loadOffice(ctx, p.Number)
	if err != nil {
		return printedPoll{}, err
	}

	head, err := h.buildPollHead(ctx, p)
	out := printedPoll{
		Project:   head.Title,
		Question:  head.Question,
		Effect:    head.Effect,
		Organiser: head.Organiser,
		Place:     office.OfficeAddress,
		Phone:     office.OfficePhone,
		Rule:      head.Notice,
		Spoiled:   head.Spoiled,
		Revisable: p.Revisable,
		ByReceipt: p.NeedsReceipt(),
		ByProxy:   head.ByProxy,
		Personal:  head.Personal.Text,
		Link:      head.PublicLink,
	}

	if !strings.Contains(p.Title, p.Estate) {
		out.Project = p.Estate + " " + head.Title
	}
	if p.Opens != nil && p.Closes != nil {
		out.Opens, out.Closes = formatDateTime(*p.Opens), rest.EndTime(*p.Closes)
	}

	return out, err
}

// describeVoter returns the template data about a voter.
func describeVoter(v ballot.Voter) printedVoter {
	out := printedVoter{No: v.No, Names: v.Names, Address: v.Address}
	if !slices.Equal(v.Names, []string{v.Speaker}) {
		out.Speaker = v.Speaker
	}
	if len(v.Units) > 1 {
		out.Units = strings.Join(v.Units, "、")
	}
	if v.Weight.Area > 0 {
		out.Area = formatArea(v.Weight.Area)
	}
	return out
}

// issuePrintedLetters returns the template data of the voters' letters with their voting codes, and records
// who took the codes.
func (h *Handlers) issuePrintedLetters(
	ctx context.Context, m loadedPoll, f ballot.VoterFilter, voters []ballot.Voter,
) ([]printedLetter, error) {
	letters, err := h.issueLetters(ctx, m, LettersInput{Building: f.Building, Silent: f.Silent}, voters)
	if err != nil {
		return nil, err
	}

	out := make([]printedLetter, len(letters))
	for i, l := range letters {
		code, err := document.QRCode(l.Link, 32)
		if err != nil {
			return nil, err
		}
		out[i] = printedLetter{
			printedVoter: describeVoter(voters[i]),
			Code:         l.Code,
			Page:         strings.TrimSuffix(l.Link, "#"+l.Code),
			QR:           code,
		}
	}

	return out, nil
}

// buildPrintedSheets returns the template data of the voters' ballot papers.
func (h *Handlers) buildPrintedSheets(
	_ context.Context, m loadedPoll, _ ballot.VoterFilter, voters []ballot.Voter,
) ([]printedSheet, error) {
	out := make([]printedSheet, len(voters))
	for i, v := range voters {
		sheet, err := newPrintedSheet(m.poll.Number, describeVoter(v))
		if err != nil {
			return nil, err
		}
		out[i] = sheet
	}
	return out, nil
}

func newPrintedSheet(number string, v printedVoter) (printedSheet, error) {
	code, err := document.QRCode(number+"#"+v.No, 24)
	return printedSheet{v, code}, err
}

// buildVisitLists returns the template data of the door-to-door lists, one for each building.
func (h *Handlers) buildVisitLists(
	_ context.Context, _ loadedPoll, _ ballot.VoterFilter, voters []ballot.Voter,
) (out []printedBuilding, _ error) {
	for _, b := range groupByBuilding(voters, func(v ballot.Voter) string { return v.Building }) {
		visits := slicex.Map(b.Lines, func(v ballot.Voter) printedVisit {
			return printedVisit{printedVoter: describeVoter(v), Contact: v.Contact, Ballot: v.Uncounted.Label()}
		})
		out = append(out, printedBuilding{Name: b.Name, Count: len(visits), Voters: visits})
	}
	return out, nil
}
