package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

var objection = purchases.Opinion{Text: "听雨社区：不满意，送餐晚", Objects: true}

// checkerAtAcceptance returns a checker whose first part has passed in the book, with the lines said. A community
// has objected to it.
func checkerAtAcceptance(t *testing.T, version procedure.StepsVersion, said ...string) *checker {
	t.Helper()
	ch := &checker{form: homeCare(t)}
	ch.form.Version = version
	ch.form.Parts = []Part{{Day: day(t, "2027-05-31")}}
	ch.Opinions = map[int][]purchases.Opinion{1: {objection}}
	passed := purchases.BookedMilestone{
		Due:   day(t, "2027-05-31"),
		Said:  said,
		Items: []purchases.AcceptedItem{{Name: "送餐", Passed: true}},
	}
	ch.Book = &purchases.ContractBook{Milestones: []purchases.BookedMilestone{passed}}
	ch.Accepted = CollectVerdicts(ch.Book.Milestones)
	ch.form.Checked = ch.Accepted
	return ch
}

func TestAcceptanceNotice_QuotesOnlyWhatWasWrittenForIt(t *testing.T) {
	t.Parallel()
	// The task of de3fe92 did not say that the opinion is published.
	for does, want := range map[string]string{Opinion.Does: "听雨社区：不满意，送餐晚", "听取服务对象的意见，评价服务": "听雨社区：不满意"} {
		answer := eventOn(t, "2027-06-02", procedure.TaskAnswered, procedure.Answered{
			Task:   "t1",
			Stage:  Opinion.Name,
			Holder: procedure.Holder{UnitName: "听雨社区"},
			Answer: procedure.Dissatisfied,
			Label:  "不满意",
		})
		answer.Note = "送餐晚"
		asked := eventOn(t, "2027-06-01", procedure.TaskOpened, procedure.Opened{
			Task:  "t1",
			Stage: Opinion.Name,
			Lane:  "1",
			Does:  does,
		})
		ch := checkerAtAcceptance(t, 1, objection.Text, "听雨社区：3 栋的示例-王奶奶失禁")
		ch.Opinions = folded(t, asked, answer).Opinions
		require.Equal(t, []string{want}, ch.deriveAcceptance()["booked"].(Booked).Said)
	}
}

func TestAcceptanceBeforeAnObjection_IsConfirmedByHand(t *testing.T) {
	t.Parallel()
	for said, isHeard := range map[string]bool{objection.Text: true, "槐荫社区：满意": false} {
		ch := checkerAtAcceptance(t, 2, said)
		require.Equal(t, isHeard, ch.form.settlePart(State{Opinions: ch.Opinions}, Acceptance.Name, ch.Book).Closes)
		ch.checkAcceptanceItems()
		require.Equal(t, isHeard, len(ch.Findings) == 0, "%v", ch.Findings)
	}
}

func TestCancelledItem_IsNotLabelledAsPassed(t *testing.T) {
	t.Parallel()
	require.Equal(t, "助浴：双方协议取消，不再履行", verdictText([]Checked{{Item: "助浴", Passed: true, Note: purchases.DroppedNote}}))
}

func TestOnlyACorrectionOfTheTermsAmendsTheDocuments(t *testing.T) {
	t.Parallel()
	for field, amends := range map[string]bool{"contact": false, "ceiling": true} {
		corrected := procedure.Corrected{CorrectedFields: procedure.CorrectedFields{Fields: []string{field}}}
		s := folded(t, eventOn(t, "2026-10-09", procedure.StageEntered, procedure.Entered{Stage: Change.Name}),
			eventOn(t, "2026-10-12", procedure.CaseCorrected, corrected))
		require.Equal(t, amends, !s.Amended.IsZero(), field)
	}
}

func TestAcceptanceNotice_CountsNobodyTwice(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	first := firstHalf(t)
	second := firstHalf(t)
	second.Name = "加餐"
	f.Booked = summarizeAcceptances("HT-1", []purchases.BookedMilestone{first, second})
	text := written(t, f, NoticeAccepted)
	require.NotContains(t, text, "40 人")
	says(t, text, "加餐："+second.Day.Long()+"，服务对象 20 人参加验收", "菜再软些（上半年）；菜再软些（加餐）")
}
