package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file handles the `call` step of a definition, which sends form data to an external system. If delivery keeps
// failing, an official gets a task in which to retry or skip it.

// Call sends fields of the form to another computer system, and the case waits until that system has accepted them.
type Call struct {
	Title      string   `json:"title" doc:"the step's title"`
	Connection string   `json:"connection" doc:"the name under which the district has registered the system"`
	Fields     []string `json:"fields,omitempty" doc:"the fields that are sent beside the case number; none of them is private"`
	Private    []string `json:"private,omitempty" doc:"the private fields that are sent too"`
	Who        Who      `json:"who" doc:"the post that gets a task while the call keeps failing"`
}

// SkipCall is the answer with which an official lets the case go on although the data has not been delivered.
const SkipCall procedure.Answer = "skip"

// SentFields returns the fields that the request sends, private ones included.
func (c Call) SentFields() []string { return slices.Concat(c.Fields, c.Private) }

// Request returns the request that a `call` line sends to another system. The caller adds the case, kind,
// district and round.
func (d *Definition) Request(l Line) procedure.SystemCall {
	r := procedure.SystemCall{Line: l.Name, Title: l.Call.Title, Connection: l.Call.Connection}
	r.Fields = slicex.Map(l.Call.SentFields(), func(name string) procedure.Column {
		return d.Field(name).toRegisterColumn()
	})
	for _, o := range d.Lines() {
		if o.Ask != nil && o.Ask.System == r.Connection {
			r.Replies = append(r.Replies, d.CompileAwaited(*o))
		}
	}
	return r
}

// CallFailedStage returns the stage that is open while the call of a line keeps failing. It ends by itself when
// the call arrives.
func (d *Definition) CallFailedStage(line string) procedure.Stage {
	c := d.Line(line).Call
	s := procedure.Stage{
		Name:       line + procedure.CallFailedSuffix,
		Title:      "未送达" + c.Connection,
		Does:       "处理未送达「" + c.Connection + "」的内容",
		Segment:    d.segmentNear(line),
		Basis:      procedure.Basis{Text: "系统默认：未送达的内容由系统持续重发，送达后自动流转", Tag: rules.Default},
		Seat:       d.Seat(c.Who),
		EscalateTo: d.Seat(d.Above),
		Undated:    "送达后自动结束",
		Binding:    true,
		Options: []procedure.Option{
			{
				Answer: Retry,
				Label:  "立即重发",
				Said:   "重新发送",
				Effect: procedure.Forward,
				After:  "送达后自动流转",
			},
			{
				Answer:  SkipCall,
				Label:   "已另行告知对方，不再发送",
				Said:    "不再发送",
				Effect:  procedure.Forward,
				Opinion: true,
				After:   "系统不再发送，本办件继续流转",
			},
		},
	}

	if d.MayAskSeveral(c.Who) {
		s.Sign = procedure.Any
	}
	return s
}

func (d *Definition) describeCall(c Call) string {
	sent := "办件编号" + phrase.If(len(c.Fields) > 0, "和"+phrase.Join(c.Fields, d.FieldDisplayName)) +
		phrase.If(len(c.Private) > 0, "，连同保密的"+phrase.Join(c.Private, d.FieldDisplayName))
	return c.Title + "：将" + sent + "发送至「" + cmp.Or(c.Connection, "？") + "」"
}

// Connection is what the checker knows of a system that a district has registered.
type Connection struct {
	Name     string `json:"name"`
	Sends    bool   `json:"sends" doc:"whether the connection has an address"`
	Answers  bool   `json:"answers" doc:"whether the connection has a service account"`
	Disabled bool   `json:"disabled"`
}

// ConnectionName returns the name of the system that a line calls or waits for.
func (l Line) ConnectionName() string {
	switch {
	case l.Call != nil:
		return l.Call.Connection
	case l.Ask != nil:
		return l.Ask.System
	}
	return ""
}

// UsesConnection reports whether any line of the definition calls the named external system or waits for its answer.
func (d *Definition) UsesConnection(name string) bool {
	return d.HasLine(func(l *Line) bool { return l.ConnectionName() == name })
}
