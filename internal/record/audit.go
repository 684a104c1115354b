package record

import (
	"context"
	"strings"
	"time"

	"gongzhi/procedure"
)

// AuditKind is what a deed is about.
type AuditKind string

// The kinds of deeds.
const (
	AuditAccount    AuditKind = "account"
	AuditPost       AuditKind = "post"
	AuditUnit       AuditKind = "unit"
	AuditCalendar   AuditKind = "calendar"
	AuditList       AuditKind = "list"
	AuditTemplate   AuditKind = "template"
	AuditTerm       AuditKind = "term"
	AuditDelegation AuditKind = "delegation"
	AuditSignIn     AuditKind = "sign_in" // also one that was refused
	AuditRefusal    AuditKind = "refusal" // somebody asked for what he may not do
	AuditOperation  AuditKind = "operation"
	AuditSupplier   AuditKind = "supplier"
	AuditRoll       AuditKind = "roll"       // somebody has seen who is on a roll
	AuditRetention  AuditKind = "retention"  // the period of a roll is over, or it is held
	AuditExport     AuditKind = "export"     // a case has left as an archive
	AuditDefinition AuditKind = "definition" // a procedure that the district writes as data
	AuditIndicators AuditKind = "indicators" // the indicator sheet of a district
	AuditLog        AuditKind = "record"     // of the record itself: its oldest part was removed
)

var auditTitles = map[AuditKind]string{
	AuditAccount: "账号", AuditPost: "岗位", AuditUnit: "单位", AuditCalendar: "工作日历", AuditList: "清单", AuditTemplate: "通知模板", AuditTerm: "届满日期",
	AuditDelegation: "委托", AuditSignIn: "登录", AuditRefusal: "越权被拒", AuditOperation: "运行监控", AuditLog: "管理记录",
	AuditSupplier: "供应商", AuditRoll: "查阅名单", AuditRetention: "保存期限", AuditExport: "导出档案", AuditDefinition: "事项设计", AuditIndicators: "指标",
}

// Title is the kind as a screen shows it.
func (k AuditKind) Title() string { return auditTitles[k] }

// AuditEntry is one line of the record of what is done outside of cases (管理记录). It only grows, and each line carries the hash of the one before.
type AuditEntry struct {
	Seq     int64           `json:"seq"`
	At      time.Time       `json:"at" doc:"case time"`
	By      procedure.Actor `json:"by"`
	Post    string          `json:"post,omitempty" doc:"unit and post of whoever did it, as they were called then"`
	Address string          `json:"address,omitempty" doc:"from where; empty: at the machine itself"`
	Kind    AuditKind       `json:"kind" enum:"account,post,unit,calendar,list,template,term,delegation,sign_in,refusal,operation,supplier,roll,retention,export,definition,indicators,record"`
	What    string          `json:"what" doc:"what was done: 停用账号"`
	Thing   string          `json:"thing,omitempty" doc:"to whom or what: a login, a code, an id"`
	Name    string          `json:"name,omitempty" doc:"of that, as it was called then"`
	Changes []AuditChange   `json:"changes"`
	Hash    string          `json:"hash" doc:"it covers this line and all before it"`
	Area    string          `json:"-"` // path of the unit that it concerns; Everywhere; empty: that of whoever did it
}

// AuditChange is one thing that is otherwise than before. No password and no secret is ever in it.
type AuditChange struct {
	Name   string `json:"name"`
	Before string `json:"before"`
	After  string `json:"after"`
}

// Everywhere is the area of what all units share: the calendar, the words of messages.
const Everywhere = "/"

// AuditFilter selects deeds. What is empty limits nothing.
type AuditFilter struct {
	Area   string // a path: what concerns the units below it, or all
	Person string // in the login or the name of whoever did it
	Thing  string // in what it was done to
	Of     string // exactly this thing
	Kind   AuditKind
	From   time.Time
	Until  time.Time // the first moment after
	Before int64     // the last number of the page before
	Limit  int
}

// AuditActor is who does something outside of cases, for the record.
type AuditActor struct {
	By      procedure.Actor
	Post    string
	Address string
	Area    string // path of the units that his post stands for
	At      time.Time
}

type auditActorKey struct{}

// WithAuditActor makes known who does what is done in a context. The store writes a deed for whatever is done there.
func WithAuditActor(ctx context.Context, d AuditActor) context.Context {
	return context.WithValue(ctx, auditActorKey{}, d)
}

// AuditActorOf is who does what is done in a context; false: the program itself.
func AuditActorOf(ctx context.Context) (AuditActor, bool) {
	d, known := ctx.Value(auditActorKey{}).(AuditActor)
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
