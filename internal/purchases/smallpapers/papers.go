// Package smallpapers defines the documents of a small purchase (小额采购): the comparison of quotes (比价记录), the
// contract and the acceptance note (验收单).
package smallpapers

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
)

// Kinds returns the definitions of a small purchase's documents: the comparison of quotes, the contract and
// the acceptance note.
func Kinds(ledger contracts.Reader) []document.Kind {
	return []document.Kind{defineQuotes(), defineContract(ledger), defineAcceptance()}
}

// Purchase holds the placeholders that all documents have.
type Purchase struct {
	Street   string `doc:"采购单位" help:"街道名称"`
	Title    string `doc:"名称,required" help:"采购内容的名称"`
	Item     string `doc:"品目" help:"所属品目"`
	Need     string `doc:"用途和要求" help:"申请时填写的数量、标准；可为空"`
	Supplier string `doc:"供应商,required" help:"选定的供应商"`
}

var samplePurchase = Purchase{
	Street:   "梧桐里街道",
	Title:    "重阳节活动的音响租赁",
	Item:     "活动服务",
	Need:     "音响一套，含调试。",
	Supplier: "东风商行",
}

func commonPlaceholders(c document.Case, f purchases.SmallForm, at time.Time) Purchase {
	return Purchase{
		Street:   c.UnitName(c.Units.StreetOf(c.Unit), at),
		Title:    f.Title,
		Item:     f.Item,
		Need:     f.Need,
		Supplier: f.Supplier,
	}
}

// answeredTasks returns the answered tasks of the application's current version in order, without those of added
// signers. revision is the task that submitted that version, or nil for the first version.
func answeredTasks(c document.Case) (since []record.Task, revision *record.Task) {
	done := slices.DeleteFunc(slices.Clone(c.Tasks), func(t record.Task) bool {
		return t.State != record.TaskDone || t.Added != "" || t.Stage == procedure.ConfirmationStage
	})
	slices.SortFunc(done, func(a, b record.Task) int { return cmp.Compare(a.Seq, b.Seq) })
	for _, t := range done {
		since = append(since, t)
		if t.Stage == purchases.SmallRevision && t.Answer == procedure.Submit {
			since, revision = nil, &t
		}
	}
	return since, revision
}
