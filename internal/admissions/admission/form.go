package admission

import (
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Form is a department's application to give work to communities (准入申请表). Money is in fen (分), a hundredth of a
// yuan.
type Form struct {
	Title   string `json:"title"`   // 事项
	Legal   string `json:"legal"`   // 依据
	Need    string `json:"need"`    // 为什么需要社区
	Content string `json:"content"` // 社区做什么
	// NotNegative explains why Title or Content mentions an item of the list of forbidden work, although it does not
	// ask for that work.
	NotNegative string        `json:"not_negative,omitempty"`
	Term        Term          `json:"term"`         // 临时 or 长期
	Start       calendar.Date `json:"start"`        // 开始日期
	End         calendar.Date `json:"end,omitzero"` // 结束日期; none for 长期
	Communities []string      `json:"communities"`
	PersonDays  int64         `json:"person_days"` // 每社区工作量, 人·天
	Fen         int64         `json:"fen"`         // 每社区经费, 分
	Payer       string        `json:"payer"`       // 经费由谁承担
	Training    string        `json:"training"`    // 培训与物资
	Systems     string        `json:"systems"`     // 台账与系统
	Demands     Demands       `json:"demands"`
	Impact      string        `json:"impact"` // 居民影响
	Exit        string        `json:"exit"`   // 退出条件
	Contact     string        `json:"contact"`
	Urgent      bool          `json:"urgent,omitempty"`
	Declaration string        `json:"declaration,omitempty"` // 政府宣布突发事件的文号
	OrderedBy   string        `json:"ordered_by,omitempty"`  // who has ordered an emergency without a document
	OrderedOn   calendar.Date `json:"ordered_on,omitzero"`   // the day of that order
	Renews      string        `json:"renews,omitempty"`      // number of the case it prolongs
	Reapplies   string        `json:"reapplies,omitempty"`   // number of the rejected case
	NewFacts    string        `json:"new_facts,omitempty"`   // what is new since the rejection
	Reports     Reports       `json:"reports,omitempty"`     // chosen by the joint meeting
	// a day before Start, which only the joint meeting can grant; it is for the versions with StrictDates
	NeededStart calendar.Date `json:"needed_start,omitzero"`

	Version procedure.StepsVersion `json:"version,omitempty"`
}

// Term says whether the work is temporary or long-term.
type Term string

// The terms.
const (
	Temporary Term = "temporary" // 临时
	LongTerm  Term = "long_term" // 长期
)

// Demands are five burdens that a department may not lightly put on a community: to hang up a sign, to set up a body,
// to keep a separate register, to be assessed and ranked, and to register in an IT system.
type Demands struct {
	Plaque    bool `json:"plaque"`    // 挂牌
	Body      bool `json:"body"`      // 设机构
	Ledger    bool `json:"ledger"`    // 另建台账
	Appraisal bool `json:"appraisal"` // 考核排名
	System    bool `json:"system"`    // 系统注册
}

// Facts holds what the workflow decides on.
type Facts struct {
	Title       string        `json:"title"`
	Department  string        `json:"department"`
	Communities []string      `json:"communities"`
	Start       calendar.Date `json:"start"`
	End         calendar.Date `json:"end,omitzero"`
	Urgent      bool          `json:"urgent,omitempty"`
	PersonDays  int64         `json:"person_days"`
	Legal       string        `json:"legal"`
	Fen         int64         `json:"fen,omitempty"` // the sum per community; facts of earlier releases lack it
	Reports     Reports       `json:"reports,omitempty"`
	NeededStart calendar.Date `json:"needed_start,omitzero"`
	NoMoney     bool          `json:"no_money,omitempty"` // Fen is really zero, and not merely missing

	Version procedure.StepsVersion `json:"version,omitempty"`
}

// Total returns the funds for the given number of communities, formatted in yuan.
func (f Facts) Total(communities int) string { return rules.Yuan(f.Fen * int64(communities)) }

// Facts returns the fields of the form that the workflow needs. department is the name of the applying unit.
func (f Form) Facts(department string) Facts {
	return Facts{
		Title:       f.Title,
		Department:  department,
		Communities: f.Communities,
		Start:       f.Start,
		End:         f.End,
		Urgent:      f.Urgent,
		PersonDays:  f.PersonDays,
		Legal:       f.Legal,
		Fen:         f.Fen,
		Reports:     f.Reports,
		NeededStart: f.NeededStart,
		NoMoney:     f.Fen == 0,
		Version:     f.Version,
	}
}

// Text returns the title and the content on two lines: the text that is matched against the district's task lists.
func (f Form) Text() string { return strings.Join([]string{f.Title, f.Content}, "\n") }

// Money returns the total for all communities, in fen.
func (f Form) Money() int64 { return f.Fen * int64(len(f.Communities)) }

// noteLongTerm says for which period the workload and the money of long-term work are. The money is paid once.
func (f Form) noteLongTerm(found *procedure.Findings) {
	switch {
	case f.Term != LongTerm:
	case f.Fen > 0:
		found.Fine("admission.long_term", "term", "长期事项的工作量和经费为整个执行期的合计，不按年计算；经费一次拨付")
	default:
		found.Fine("admission.long_term", "term", "长期事项的工作量为整个执行期的合计，不按年计算")
	}
}

// Limits of a form. They keep arithmetic far from overflow and a page readable; they are product defaults [D].
const (
	maxText        = 4000
	maxTitle       = 80
	maxCommunities = 200
	maxFen         = 100_000_000_00 // 1 亿元 a community
	maxPersonDays  = 100_000
)

// Parse decodes a form from JSON, and refuses unknown fields.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }
