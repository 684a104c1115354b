package purchase

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
)

func TestReversedChangeIsRevokedInPublic(t *testing.T) {
	t.Parallel()
	change := purchases.BookChange{Key: "k", Text: "签订补充合同 B-1"}
	revoked := purchases.BookChange{Key: "k", Text: change.Text, Revokes: true}
	type changes = []purchases.BookChange

	for _, isFormer := range []bool{false, true} {
		due := func(booked changes, published ...purchases.BookChange) changes {
			var events []procedure.Event
			for _, c := range published {
				settled := settleChange(&purchases.ContractBook{Changes: changes{c}}, folded(t, events...).History)
				answer := procedure.Answered{
					Stage:  ContractChange.Name,
					Answer: procedure.Publish,
					Covers: settled.Covers,
				}
				note := "另一种写法"
				if isFormer {
					answer.Covers, note = nil, settled.Says
				}
				event := eventOn(t, "2027-05-01", procedure.TaskAnswered, answer)
				event.Note = note
				events = append(events, event, postedOn(t, "2027-05-01", NoticeContractChange, note))
			}
			return unpublishedChanges(&purchases.ContractBook{Changes: booked}, folded(t, events...).History)
		}
		require.Empty(t, due(changes{revoked}), "it was never public")
		require.Equal(t, changes{revoked}, due(changes{revoked}, change))
		require.Empty(t, due(changes{revoked}, change, revoked))
		require.Empty(t, due(changes{revoked, change}, change), "it was entered again")
		require.Equal(t, changes{change}, due(changes{revoked, change}, change, revoked))
	}
}

// An added signer (后加签) may object to the buyer's answer, and no notice follows.
func TestAChangeWithoutItsNoticeIsNotPublic(t *testing.T) {
	t.Parallel()
	book := &purchases.ContractBook{Changes: []purchases.BookChange{{Key: "k", Text: "签订补充合同 B-1"}}}
	answer := procedure.Answered{Stage: ContractChange.Name, Answer: procedure.Publish, Covers: []string{"k"}}
	history := folded(t, eventOn(t, "2027-05-01", procedure.TaskAnswered, answer)).History
	require.Equal(t, book.Changes, unpublishedChanges(book, history))
}

func TestCorrectionQuotesTheNoticeOfItsPart(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	first := written(t, f, NoticeAccepted)
	second := strings.NewReplacer("第 1 期", "第 2 期", "送餐", "陪诊").Replace(first)
	events := []procedure.Event{
		postedOn(t, "2027-06-01", NoticeAccepted, first),
		postedOn(t, "2027-12-01", NoticeAccepted, second),
	}
	says(t, f.correctionText(purchases.BookedMilestone{Name: "上半年", Due: f.Parts[0].Day}, folded(t, events...)),
		"首次公告日期：2027年6月1日", "原内容：送餐")
	says(t, f.correctionText(purchases.BookedMilestone{Name: "下半年", Due: f.Parts[1].Day}, folded(t, events...)),
		"首次公告日期：2027年12月1日", "原内容：陪诊")
}

func TestCorrectionPublishesOnlyAcceptances(t *testing.T) {
	t.Parallel()
	book := &purchases.ContractBook{
		Milestones:   []purchases.BookedMilestone{{Name: "全年", Unjudged: true}},
		Restatements: []purchases.BookRestatement{{Milestone: "全年", Text: "冲销支付"}},
	}

	derived := func(events ...procedure.Event) map[string]any {
		c := contextOf(t, "2027-12-01")
		c.Book = book
		c.State = folded(t, events...)
		c.Stored.Parts = []Part{{}}
		c.Paid = 1
		return Check(c.Stored, Restatement.Name, c).Derived
	}
	require.NotContains(t, derived(), "corrected")

	book.Restatements = append(book.Restatements, purchases.BookRestatement{
		Milestone:  "全年",
		Acceptance: true,
		Text:       "冲销验收",
	})
	require.Equal(t, []string{"更正内容：“全年”原来的验收结果撤销，重新验收后另行公布。"}, derived()["corrected"])
	require.Equal(
		t,
		[]noticeformat.CorrectedResult{{Milestone: "全年", Result: "“全年”原来的验收结果撤销，重新验收后另行公布。"}},
		derived()["corrected_results"],
	)

	recorded := []procedure.Event{{
		Type: procedure.TaskAnswered,
		Data: json.RawMessage(`{"stage":"correction","answer":"publish"}`),
		Note: "冲销支付\n冲销验收",
	}}
	require.NotContains(t, derived(recorded...), "corrected")
}

func TestRecordedCorrectionDoesNotDependOnWording(t *testing.T) {
	t.Parallel()
	const reference = "合同 HT-1 第 4 笔："
	book := &purchases.ContractBook{
		Restatements: []purchases.BookRestatement{
			{Key: "k", Reference: reference, Text: reference + "冲销支付。", At: day(t, "2027-06-02").Start()},
		},
	}

	unrecordedAfter := func(on, note string, covers ...string) []purchases.BookRestatement {
		answer := eventOn(t, on, procedure.TaskAnswered, procedure.Answered{
			Stage:  Restatement.Name,
			Answer: procedure.Publish,
			Covers: covers,
		})
		answer.Note = note
		return purchases.UnrecordedRestatements(book, folded(t, answer).History)
	}
	require.Empty(t, unrecordedAfter("2027-06-03", "另一种写法。", "k"))
	require.Len(t, unrecordedAfter("2027-06-03", reference, "other"), 1, "only its keys count")
	require.Empty(t, unrecordedAfter("2027-06-03", reference+"另一种写法。"))
	require.Len(t, unrecordedAfter("2027-06-03", "合同 HT-1 第 5 笔：冲销支付。"), 1, "another entry")
	require.Len(t, unrecordedAfter("2027-06-01", reference+"另一种写法。"), 1, "a voided registration")
}
