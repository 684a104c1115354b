package election

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file handles changes to the roll, the official list of voters (选民名单), after its publication. A roll is
// either imported into the product or kept on paper.

// WaitRollAnswers is the wait for the last day on which objections to the roll are answered. An objection that was
// handed in on the last day for them can still be recorded then.
const WaitRollAnswers = "roll_answers"

// fromRollToPoll lists the stages and waiting periods between the publication of the roll and the poll. One of them
// is always open during that time.
var fromRollToPoll = []string{
	WaitObjections, WaitRollAnswers, Objections.Name, procedure.WaitChild, Nomination.Name, WaitNominations,
	Vetting.Name, Nominees.Name, Preselection.Name, Final.Name, StandDown.Name, Renomination.Name, Revetting.Name,
	Place.Name, WaitPlace, Proxies.Name, WaitProxies, Meeting.Name, WaitPolling,
}

// CorrectRoll is the optional step that publishes a change of the roll. For a roll on paper it names who is removed
// or added, and the number of voters follows from that. An imported roll is changed on its own page.
var CorrectRoll = procedure.Stage{
	Name:    elections.CorrectRollStage,
	Title:   "更正选民名单",
	Segment: "登记",
	Does:    "填写除名、补登或恢复登记的人员，公布更正",
	Shows:   []string{"voters"},
	Undated: "需更正时，在投票日前办理",
	Basis: procedure.Basis{
		Text: "系统默认：选民名单公布后至投票日前，经核实有误的，可以更正并公布",
		Tag:  rules.Default,
	},
	Seat:        organisers,
	EscalateTo:  street,
	RecusalRule: candidatesRecuse,
	Editing: procedure.Editing{
		EditsForm: true,
		Asks:      []string{"struck_voters", "added_voters"},
		Writes:    []string{"representatives", "women", "roll_note"},
	},
	Optional: true,
	Binding:  true,
	Options:  withoutOpinion(procedure.AmendmentOptions("公布更正")),
	Amends: &procedure.Amendment{
		During: fromRollToPoll,
		Unless: []string{Roll.Name, WaitNextBallot},
		Also:   []procedure.Seat{street},
		Closed: "仅可在选民名单公布后、投票日前更正。人数填写有误的，请点击「更正」；投票后有异议的，请发起「选举结果申诉」",
	},
}

// StruckVoter is a person who is struck off a roll that is kept on paper.
type StruckVoter struct {
	Name   string `json:"name"`
	No     string `json:"no,omitempty"` // the number on the roll
	Ground string `json:"ground"`       // a key of strikingGrounds
}

func (v StruckVoter) numberedName() string { return elections.WithRollNumber(v.Name, v.No) }

var strikingGrounds = []struct{ key, label string }{
	{"died", "去世"},
	{"moved", "迁出"},
	{"twice", "重复登记"},
	{"declined", "本人表示不参加"},
	{"ineligible", "不符合登记条件"},
}

func (v StruckVoter) groundLabel() string {
	for _, g := range strikingGrounds {
		if g.key == v.Ground {
			return g.label
		}
	}
	return ""
}

func (f Form) struckVoterNames() []string {
	return slicex.Map(f.StruckVoters, StruckVoter.numberedName)
}

// correctRoll derives the number of voters: that of the representatives who vote, the size of an imported roll, or
// else the last number with the changes that the form names.
func (ch *checker) correctRoll(ctx context.Context, r Records, h *history) error {
	imported, err := r.VotersOn(ctx, ch.number)
	if err != nil {
		return err
	}

	recounts := ch.form.recountsRepresentatives(h.recorded)

	// The roll's page publishes its changes with an empty form, which must not remove the representatives.
	if len(ch.form.Representatives) == 0 && len(h.recorded.Representatives) > 0 {
		ch.form.Representatives = h.recorded.Representatives
		ch.form.Voters = h.recorded.Voters
		ch.derive("representatives", ch.form.Representatives)
		if ch.form.Women == 0 && h.recorded.Women > 0 {
			ch.derive("women", h.recorded.Women)
		}
		if ch.form.RollNote == "" && h.recorded.RollNote != "" {
			ch.derive("roll_note", h.recorded.RollNote)
		}
	}

	f, before := ch.form, h.recorded
	if imported > 0 {
		if len(except(f.struckVoterNames(), before.struckVoterNames()))+
			len(except(f.AddedVoters, before.AddedVoters)) > 0 {
			ch.Block("election.voters", "struck_voters", "名单已导入：请在「选民名单」页除名、补登或恢复")
		}
		ch.Fine("election.voters", "",
			"名单已导入，现有 %d 人。除名、补登和恢复在「选民名单」页办理，此处仅公布人数", imported)
		deriveList(ch, "struck_voters", before.StruckVoters)
		deriveList(ch, "added_voters", before.AddedVoters)
		if recounts {
			return ch.recountRepresentatives(ctx, r, before, imported)
		}
		ch.derive("voters", f.base().Count(imported))
		return nil
	}

	hasSameRepresentatives := slices.Equal(f.Representatives, before.Representatives) && f.Women == before.Women
	if !recounts && hasSameRepresentatives && slices.Equal(f.StruckVoters, before.StruckVoters) &&
		slices.Equal(f.AddedVoters, before.AddedVoters) {
		ch.Block("amend.unchanged", "struck_voters", "请填写除名或补登人员。除名有误、申诉成立的，请删除相应行")
	}

	ch.checkNames("struck_voters", "除名人员", f.struckVoterNames(), 0, maxVoters)
	ch.checkNames("added_voters", "补登人员", f.AddedVoters, 0, maxVoters)
	for i, v := range f.StruckVoters {
		if v.groundLabel() == "" {
			ch.Block("form.required", rowField("struck_voters", i), "请选择%s除名的原因", v.Name)
		}
		if f.Mode == rules.AllVoters && f.isNominee(v.Name, v.No) {
			ch.Doubt("election.struck", rowField("struck_voters", i),
				"除名的%s是被提名人。去世的请登记去世；无被选举权的，请街道办理「%s」", v.Name, Disqualify.Title)
		}
		if f.base().Listed() > 0 && elections.HasName(f.Representatives, v.numberedName()) {
			ch.Block("election.struck", "representatives", "%s已除名，请从居民代表中删除", v.Name)
		}
	}

	if text := elections.WarnOfProxies(before.standingProxies(), f.Mode, f.namesStruckVoter); text != "" {
		ch.Warn("election.proxy", "struck_voters", "%s", text)
	}
	if recounts {
		return ch.recountRepresentatives(ctx, r, before, 0)
	}
	if f.base().IsList() {
		ch.Warn(codeBase, "representatives", "名单人数仍为列出的 %d 位居民代表。除名或补登的人员是居民代表的，请一并修改", f.Voters)
		return nil
	}

	was := cmp.Or(before.Voters, h.roll.Voters)
	ch.form.Voters = was + f.namedRollChange() - before.namedRollChange()
	if ch.form.Voters < 1 {
		ch.Block("election.voters", "struck_voters", "名单仅有 %d 人，不得全部除名", was)
	}

	ch.derive("voters", ch.form.Voters)
	ch.Fine("election.voters", "struck_voters", "名单人数由 %d 人改为 %d 人，选举是否有效按 %[2]d 人计算",
		was, ch.form.Voters)
	return nil
}

const maxVoters = 1_000_000

// namedRollChange returns by how many voters the named additions and removals change a roll on paper.
func (f Form) namedRollChange() int64 { return int64(len(f.AddedVoters) - len(f.StruckVoters)) }

// rollCorrectionBody returns the people whom the last answer to CorrectRoll has struck off, added or
// restored, and the reasons.
func (f Form) rollCorrectionBody(s State) (body blocks.Body) {
	before := s.formBefore(CorrectRoll)
	list := func(head string, names []string) {
		if len(names) > 0 {
			// The names go into a block of their own, because the public page masks such blocks.
			body = blocks.Join(body, blocks.Text(head+"："), blocks.Names(names))
		}
	}

	for _, g := range strikingGrounds {
		struck := slices.DeleteFunc(slices.Clone(f.StruckVoters), func(v StruckVoter) bool {
			return v.Ground != g.key || slices.Contains(before.StruckVoters, v)
		})
		list("因"+g.label+"除名", slicex.Map(struck, StruckVoter.numberedName))
	}

	list("恢复登记", except(before.struckVoterNames(), f.struckVoterNames()))
	list("补登", except(f.AddedVoters, before.AddedVoters))
	list("补登有误，予以撤销", except(before.AddedVoters, f.AddedVoters))
	list("不再列为居民代表", except(before.Representatives, f.Representatives))
	list("补列为居民代表", except(f.Representatives, before.Representatives))
	if note := strings.TrimSpace(f.RollNote); note != "" && f.Voters < before.Voters && f.base().Listed() > 0 {
		body = blocks.Join(body, blocks.Pair("人数变动原因", note))
	}
	if opinion := s.LastOpinion(CorrectRoll); opinion != "" {
		body = blocks.Join(body, blocks.Pair("说明", opinion))
	}
	return body
}

// rollCorrectionNote returns the end of a notice that corrects the roll: its published size, the corrections
// since, and how those concerned can object.
func (s State) rollCorrectionNote(notice procedure.Posted) blocks.Body {
	note := "变动人员随名单一并张贴；本人有异议的，投票日前可以向选举委员会申诉。"
	if n := s.countRollCorrectionsBefore(notice); n > 0 {
		note = fmt.Sprintf("本次以前已更正 %d 次，更正后的人数已计入历次变动。", n) + note
	}
	if n := len(s.rollSizes); n > 0 {
		note = fmt.Sprintf("名单公布时为 %d 人。", s.rollSizes[n-1]) + note
	}
	return blocks.Text(note)
}

// countRollCorrectionsBefore returns how many notices have corrected the roll between its publication and a notice.
func (s State) countRollCorrectionsBefore(notice procedure.Posted) (n int) {
	for _, earlier := range s.Notices {
		switch {
		case notice.Notice != "" && earlier.Notice == notice.Notice:
			return n
		case earlier.What == NoticeRoll:
			n = 0
		case earlier.What == NoticeCorrected, earlier.What == NoticeRollChanged:
			n++
		}
	}
	return n
}

// addRollChanges adds to b the people who were struck off a roll on paper, and compares the roll's published size
// with the counted one.
func (s State) addRollChanges(b *hook.Brief, f Form) {
	table := hook.BriefTable{
		Title:   fmt.Sprintf("选民名单公布后除名 %d 人", len(f.StruckVoters)),
		Folded:  true,
		Columns: []hook.BriefColumn{{Title: "姓名", Main: true}, {Title: "原因"}},
	}

	for _, v := range f.StruckVoters {
		table.AddRow(v.numberedName(), v.groundLabel())
	}
	b.AddTable(table)

	switch text, missesQuorum := s.describeRollChange(f); {
	case missesQuorum:
		b.Findings.Warn("election.voters", "",
			"%s请逐人核实除名的依据，再决定是否备案；除名无依据的，请发起「认定选举无效」。", text)
	case text != "":
		b.Findings.Warn("election.voters", "", "%s", text)
	case s.firstValidCount() != nil && len(s.rollSizes) > 0:
		b.Findings.Fine("election.voters", "", "按公布的 %d 名选民计票", s.rollSizes[0])
	}
}

// firstValidCount returns the first standing count of a valid ballot that has a tally, or nil.
func (s State) firstValidCount() *elections.Count {
	for _, c := range s.Standing() {
		if c.State == rules.ElectionValid && c.Tally != nil {
			return &c
		}
	}
	return nil
}

// describeRollChange compares in Chinese the roll's published size with the counted one; the text is empty unless they
// differ. missesQuorum is true if too few have voted for the published size.
func (s State) describeRollChange(f Form) (text string, missesQuorum bool) {
	count := s.firstValidCount()
	if count == nil || len(s.rollSizes) == 0 || s.rollSizes[0] == count.Voters {
		return "", false
	}
	published := s.rollSizes[0]
	text = fmt.Sprintf("选民名单公布时为 %d 人，计票时为 %d 人。", published, count.Voters)
	if note := strings.TrimSpace(f.RollNote); note != "" {
		text += "选举委员会填写的原因：" + procedure.FullStop(note)
	}
	if t, tested := count.Tally.Result.Turnout(); tested && !t.OK(t.Part, published) {
		return text +
			fmt.Sprintf("按公布的人数计算，须有 %d 人投票，实有 %d 人，选举将不成立。", t.Least(published), t.Part), true
	}
	return text, false
}
