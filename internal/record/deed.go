package record

import (
	"context"
	"strings"
	"time"

	"gongzhi/procedure"
)

// DeedKind is what a deed is about.
type DeedKind string

// The kinds of deeds.
const (
	DeedAccount    DeedKind = "account"
	DeedPost       DeedKind = "post"
	DeedUnit       DeedKind = "unit"
	DeedCalendar   DeedKind = "calendar"
	DeedList       DeedKind = "list"
	DeedTemplate   DeedKind = "template"
	DeedTerm       DeedKind = "term"
	DeedDelegation DeedKind = "delegation"
	DeedSignIn     DeedKind = "sign_in" // also one that was refused
	DeedRefusal    DeedKind = "refusal" // somebody asked for what he may not do
	DeedOperation  DeedKind = "operation"
	DeedSupplier   DeedKind = "supplier"
	DeedRoll       DeedKind = "roll"       // somebody has seen who is on a roll
	DeedRetention  DeedKind = "retention"  // the period of a roll is over, or it is held
	DeedExport     DeedKind = "export"     // a case has left as an archive
	DeedDefinition DeedKind = "definition" // a procedure that the district writes as data
	DeedIndicators DeedKind = "indicators" // the indicator sheet of a district
	DeedRecord     DeedKind = "record"     // of the record itself: its oldest part was removed
)

var deedTitles = map[DeedKind]string{
	DeedAccount: "账号", DeedPost: "岗位", DeedUnit: "单位", DeedCalendar: "工作日历", DeedList: "清单", DeedTemplate: "通知模板", DeedTerm: "届满日期",
	DeedDelegation: "委托", DeedSignIn: "登录", DeedRefusal: "越权被拒", DeedOperation: "运行监控", DeedRecord: "管理记录",
	DeedSupplier: "供应商", DeedRoll: "查阅名单", DeedRetention: "保存期限", DeedExport: "导出档案", DeedDefinition: "事项设计", DeedIndicators: "指标",
}

// Title is the kind as a screen shows it.
func (k DeedKind) Title() string { return deedTitles[k] }

// Deed is one line of the record of what is done outside of cases (管理记录). It only grows, and each line carries the hash of the one before.
type Deed struct {
	Seq     int64           `json:"seq"`
	At      time.Time       `json:"at" doc:"case time"`
	By      procedure.Actor `json:"by"`
	Post    string          `json:"post,omitempty" doc:"unit and post of whoever did it, as they were called then"`
	Address string          `json:"address,omitempty" doc:"from where; empty: at the machine itself"`
	Kind    DeedKind        `json:"kind" enum:"account,post,unit,calendar,list,template,term,delegation,sign_in,refusal,operation,supplier,roll,retention,export,definition,indicators,record"`
	What    string          `json:"what" doc:"what was done: 停用账号"`
	Thing   string          `json:"thing,omitempty" doc:"to whom or what: a login, a code, an id"`
	Name    string          `json:"name,omitempty" doc:"of that, as it was called then"`
	Changes []DeedChange    `json:"changes"`
	Hash    string          `json:"hash" doc:"it covers this line and all before it"`
	Area    string          `json:"-"` // path of the unit that it concerns; Everywhere; empty: that of whoever did it
}

// DeedChange is one thing that is otherwise than before. No password and no secret is ever in it.
type DeedChange struct {
	Name   string `json:"name"`
	Before string `json:"before"`
	After  string `json:"after"`
}

// Everywhere is the area of what all units share: the calendar, the words of messages.
const Everywhere = "/"

// DeedFilter selects deeds. What is empty limits nothing.
type DeedFilter struct {
	Area   string // a path: what concerns the units below it, or all
	Person string // in the login or the name of whoever did it
	Thing  string // in what it was done to
	Of     string // exactly this thing
	Kind   DeedKind
	From   time.Time
	Until  time.Time // the first moment after
	Before int64     // the last number of the page before
	Limit  int
}

// Doer is who does something outside of cases, for the record.
type Doer struct {
	By      procedure.Actor
	Post    string
	Address string
	Area    string // path of the units that his post stands for
	At      time.Time
}

type doerKey struct{}

// WithDoer makes known who does what is done in a context. The store writes a deed for whatever is done there.
func WithDoer(ctx context.Context, d Doer) context.Context {
	return context.WithValue(ctx, doerKey{}, d)
}

// DoerOf is who does what is done in a context; false: the program itself.
func DoerOf(ctx context.Context) (Doer, bool) {
	d, known := ctx.Value(doerKey{}).(Doer)
	return d, known
}

// AreaOf is the path of the units over which an administrator has a say whose post is in a unit: its district, or everything where the unit
// belongs to no district.
func AreaOf(u Unit) string {
	if u.District != "" {
		if before, _, ok := strings.Cut(u.Path, "/"+u.District+"/"); ok {
			return before + "/" + u.District + "/"
		}
	}
	top, _, _ := strings.Cut(strings.TrimPrefix(u.Path, "/"), "/")
	return "/" + top + "/"
}
