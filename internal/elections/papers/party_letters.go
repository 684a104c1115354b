package papers

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// PartyLetter is a request of a Party organisation (请示), or the reply of the street's Party committee (批复).
type PartyLetter struct {
	PartyHeading
	Title      string   `doc:"标题,required" help:"如：关于召开党员大会进行换届选举的请示"`
	To         string   `doc:"主送机关,required" help:"请示为街道党工委，批复为社区党组织"`
	Paragraphs []string `doc:"正文,required" help:"每段一项"`
	From       string   `doc:"落款" help:"请示为社区党组织，批复为街道党工委"`
}

// IssuerName returns who signs the letter.
func (l PartyLetter) IssuerName() string { return l.From }

const partyLetterRedHead = `# [after=29] {{标题}}
{{主送机关}}：
{{#正文}}
[indent] {{本项}}
{{/正文}}`

func (s Source) definePartyLetters(
	key, title string, of func(partyElection) []document.Document[PartyLetter],
) document.Kind {
	sample := PartyLetter{
		PartyHeading: partyHeading("示例社区", 7),
		Title:        "关于换届选举的" + title,
		To:           "示例街道党工委",
		From:         "示例社区党组织",
		Paragraphs:   []string{"此处为" + title + "的正文。"},
	}
	return definePartyDocument(s, document.Spec[PartyLetter]{
		Key:         "party." + key,
		Title:       "党组织换届的" + title,
		Template:    mustReadTemplate("party_letter"),
		RedHeadText: partyLetterRedHead,
		OnePage:     true,
		Sample:      sample,
	}, of)
}

func (s Source) definePartyRequests() document.Kind {
	return s.definePartyLetters("request", "请示", partyElection.listRequests)
}

func (s Source) definePartyReplies() document.Kind {
	return s.definePartyLetters("reply", "批复", partyElection.listReplies)
}

// superiorName returns the name of the street's Party committee at a time.
func (e partyElection) superiorName(at time.Time) string {
	return e.kase.UnitName(cmp.Or(e.Superior, e.kase.Units[e.Community].Parent), at) + "党工委"
}

// listRequests returns the organisation's requests: to elect, and for the approval of its candidates.
func (e partyElection) listRequests() (docs []document.Document[PartyLetter]) {
	add := func(id, title string, fact elections.Fact, text string) {
		docs = append(docs, listOnceKnown(e.kase, fact, newDocument(id, title, func() PartyLetter {
			heading := e.heading(fact.At)
			return PartyLetter{
				PartyHeading: heading,
				Title:        title,
				To:           e.superiorName(fact.At),
				Paragraphs:   []string{text, "妥否，请批示。"},
				From:         heading.Organisation,
			}
		}))...)
	}

	add("election", "关于召开党员大会进行换届选举的请示", e.Requested, fmt.Sprintf(
		"根据《中国共产党基层组织选举工作条例》，拟于%s召开党员大会，选举产生%s委员会。设委员 %d 名，候选人的差额不少于应选人数的百分之二十，以无记名投票方式选举；书记、副书记由新一届委员会等额选举。",
		e.Day.Long(), formatTerm(e.Term), e.Seats))

	add(
		"candidates",
		"关于委员候选人预备人选的请示",
		e.Listed,
		fmt.Sprintf("%s委员会应选委员 %d 名。经推荐，提出候选人预备人选 %d 名（按姓氏笔画排列）：%s。",
			formatTerm(e.Term), e.Seats, len(e.Displayed), strings.Join(e.Displayed, "、")),
	)
	return docs
}

// listReplies returns the street's replies: on the election, on its candidates, and on its result.
func (e partyElection) listReplies() (docs []document.Document[PartyLetter]) {
	add := func(id, title string, reply elections.PartyReply, paragraphs ...string) {
		if opinion := strings.TrimSpace(reply.Opinion); opinion != "" {
			paragraphs = append(paragraphs, "党工委意见："+procedure.FullStop(opinion))
		}
		docs = append(docs, listOnceKnown(e.kase, reply.Fact, newDocument(id, title, func() PartyLetter {
			heading := e.heading(reply.At)
			return PartyLetter{
				PartyHeading: heading,
				Title:        title,
				To:           heading.Organisation,
				Paragraphs:   append(paragraphs, "此复。"),
				From:         e.superiorName(reply.At),
			}
		}))...)
	}

	decision := "暂不换届。"
	if e.Reply.Agreed {
		decision = fmt.Sprintf("同意于%s召开党员大会，选举产生%s委员会，设委员 %d 名。",
			e.Day.Long(), formatTerm(e.Term), e.Seats)
	}

	add("election", "关于召开党员大会进行换届选举的批复", e.Reply, "你们关于换届选举的请示收悉。经研究，"+decision)
	add(
		"candidates",
		"关于委员候选人预备人选的批复",
		elections.PartyReply{Fact: e.Approved, Opinion: e.Approval},
		fmt.Sprintf("你们关于候选人预备人选的请示收悉。经审查，同意%s（按姓氏笔画排列）为%s委员会委员候选人预备人选。请在公示期满后提交党员大会选举。",
			strings.Join(e.Displayed, "、"), formatTerm(e.Term)),
	)

	leaders := e.Secretary + "任书记"
	if len(e.Deputies) > 0 {
		leaders += "，" + strings.Join(e.Deputies, "、") + "任副书记"
	}
	if len(e.Unseated) > 0 {
		leaders += "。" + strings.Join(e.Unseated, "、") + "当选后不列入委员会，名额空缺"
	}

	add(
		"result",
		"关于选举结果的批复",
		e.Result,
		fmt.Sprintf("你们关于选举结果的报告收悉。%s委员会由%s组成。经研究，同意%s。",
			formatTerm(e.Term), strings.Join(e.Members, "、"), leaders),
		fmt.Sprintf("请在 %d 日内完成新老班子的交接。", e.HandoverDays),
	)
	return docs
}
