package record

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
)

// AuditKind is the category of an audit entry.
type AuditKind string

// The kinds of audit entries.
const (
	AuditAccount      AuditKind = "account"
	AuditPost         AuditKind = "post"
	AuditUnit         AuditKind = "unit"
	AuditCalendar     AuditKind = "calendar"
	AuditList         AuditKind = "list"
	AuditTemplate     AuditKind = "template"
	AuditTerm         AuditKind = "term"
	AuditDelegation   AuditKind = "delegation"
	AuditSignIn       AuditKind = "sign_in" // also one that was refused
	AuditRefusal      AuditKind = "refusal" // a denied request
	AuditOperation    AuditKind = "operation"
	AuditCase         AuditKind = "case" // work on a case that its own record does not hold
	AuditSupplier     AuditKind = "supplier"
	AuditRoll         AuditKind = "roll"         // somebody has seen who is on a roll
	AuditRetention    AuditKind = "retention"    // the period of a roll is over, or it is held
	AuditReading      AuditKind = "reading"      // somebody has seen private fields or attachments
	AuditExport       AuditKind = "export"       // data has left as an archive or a workbook
	AuditDefinition   AuditKind = "definition"   // a procedure that the district writes as data
	AuditIndicators   AuditKind = "indicators"   // the scorecard of a district
	AuditRegister     AuditKind = "register"     // an import into a register, or its withdrawal
	AuditFeedback     AuditKind = "feedback"     // a complaint or suggestion
	AuditIntervention AuditKind = "intervention" // an operator has ended a case or sent it back
	AuditLog          AuditKind = "record"       // a change of the record itself: its oldest part was removed
)

// Values lists the values of the type, for the API.
func (AuditKind) Values() []AuditKind { return slices.Sorted(maps.Keys(auditTitles)) }

var auditTitles = map[AuditKind]string{
	AuditAccount:      "账号",
	AuditPost:         "岗位",
	AuditUnit:         "单位",
	AuditCalendar:     "工作日历",
	AuditList:         "清单",
	AuditTemplate:     "模板",
	AuditTerm:         "届满日期",
	AuditDelegation:   "委托",
	AuditSignIn:       "登录",
	AuditRefusal:      "越权被拒",
	AuditOperation:    "运行监控",
	AuditCase:         "办件事务",
	AuditLog:          "操作日志",
	AuditRegister:     "台账",
	AuditSupplier:     "供应商",
	AuditRoll:         "查阅名单",
	AuditReading:      "查阅办件",
	AuditRetention:    "保存期限",
	AuditExport:       "导出",
	AuditDefinition:   "事项设计",
	AuditIndicators:   "指标",
	AuditFeedback:     "投诉建议",
	AuditIntervention: "终止和退回",
}

// Title returns the display name of the kind.
func (k AuditKind) Title() string { return auditTitles[k] }

// AuditEntry is one entry of the audit log (操作日志), which records what is done outside cases. The log is
// append-only and hash-chained.
type AuditEntry struct {
	Seq     int64           `json:"seq"`
	At      time.Time       `json:"at" doc:"the case time of the action"`
	By      procedure.Actor `json:"by"`
	Post    string          `json:"post,omitempty" doc:"the unit and post of whoever did it, as they were called then"`
	Address string          `json:"address,omitempty" doc:"the network address from which it was done; empty at the machine itself, and for the kind intervention"`
	Kind    AuditKind       `json:"kind"`
	What    string          `json:"what" doc:"the action in words: 停用账号"`
	Thing   string          `json:"thing,omitempty" doc:"the object of the action: a login, a code, an id"`
	Name    string          `json:"name,omitempty" doc:"the name of that object, as it was called then"`
	Changes []AuditChange   `json:"changes"`
	Hash    string          `json:"hash" doc:"the hash that covers this line and all before it"`
	Area    string          `json:"-"` // path of the unit that it concerns; Everywhere; empty: the actor's area
}

// AuditChange is one changed field with its old and new value. It never holds a password or a secret.
type AuditChange struct {
	Name   string `json:"name"`
	Before string `json:"before"`
	After  string `json:"after"`
}

// Everywhere is the area of settings that all units share: the calendar and the message templates.
const Everywhere = "/"

// AuditFilter selects audit entries. Zero values do not filter.
type AuditFilter struct {
	Area   string // selects entries about the units below this path, or about all units
	Person string // text in the actor's login or name
	Thing  string // text in the object of the action, or in a case of Scope that is the object or that an export held
	Scope  Scope
	Of     string // the exact value of AuditEntry.Thing
	Case   string // the number of a case: it is the object of the action, or an export held it
	Kind   AuditKind
	From   time.Time
	Until  time.Time // the end of the period, exclusive
	Before int64     // the last number of the page before
	Limit  int

	WithoutReadings bool // leaves out the kind AuditReading
}

// AuditActor identifies the caller in an audit entry.
type AuditActor struct {
	By      procedure.Actor
	Post    string
	Address string
	Area    string // path of the subtree that the post covers
	At      time.Time
}

type auditActorKey struct{}

// WithAuditActor returns a context that carries the caller. The store writes an audit entry for changes made with it.
func WithAuditActor(ctx context.Context, d AuditActor) context.Context {
	return context.WithValue(ctx, auditActorKey{}, d)
}

// AuditActorOf returns the context's caller. It returns false if the program itself acts.
func AuditActorOf(ctx context.Context) (AuditActor, bool) {
	d, known := ctx.Value(auditActorKey{}).(AuditActor)
	return d, known
}

// ActingAs returns a context whose audit entries name, after the caller's post, the person whom by represents.
func ActingAs(ctx context.Context, by procedure.Actor) context.Context {
	caller, known := AuditActorOf(ctx)
	if !known || by.For == "" {
		return ctx
	}

	caller.Post += "（代 " + by.ForName + "）"
	return WithAuditActor(ctx, caller)
}

// AreaOf returns the path of the subtree that an administrator in unit u governs: that of u's district, or else of u's
// topmost ancestor.
func AreaOf(u Unit) string {
	if u.District != "" {
		if before, _, ok := strings.Cut(u.Path, "/"+u.District+"/"); ok {
			return before + "/" + u.District + "/"
		}
	}
	top, _, _ := strings.Cut(strings.TrimPrefix(u.Path, "/"), "/")
	return "/" + top + "/"
}
