package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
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

func (c Call) sentFields() []string { return slices.Concat(c.Fields, c.Private) }

// Request returns the request that a `call` line sends to another system. The caller adds the case, kind,
// district and round.
func (d *Definition) Request(l Line) procedure.SystemCall {
	r := procedure.SystemCall{Line: l.Name, Title: l.Call.Title, Connection: l.Call.Connection}
	r.Fields = slicex.Map(l.Call.sentFields(), func(name string) procedure.Column {
		return d.Field(name).toRegisterColumn()
	})
	for _, o := range d.Lines() {
		if o.Ask != nil && o.Ask.System == r.Connection {
			r.Replies = append(r.Replies, d.compileAwaited(*o))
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

	if d.mayAskSeveral(c.Who) {
		s.Sign = procedure.Any
	}
	return s
}

// checkCall adds flaws if a `call` line lacks a title, system or post, lies in a per-unit list, or names fields
// that cannot be sent.
func (c *checker) checkCall(call Call, in listContext) {
	c.requireText(call.Title, "步骤名称", 20)
	c.checkConnectionName(call.Connection)
	c.checkPlacedWho(call.Who)
	if in.each != nil {
		c.addFlaw("call.each", "分单位办理的步骤内不得向外部系统发送数据。请将本步骤移出")
	}

	sent := call.sentFields()
	for i, name := range sent {
		switch f := c.d.Field(name); {
		case f == nil || slices.Contains(sent[:i], name):
			c.addFlaw("call.field", "待发送的字段不存在或重复选择")
		case f.Type == procedure.FieldFile:
			c.addFlaw("call.field", "「%s」是上传的材料，无法发送至外部系统", f.Title)
		case c.d.isPerSet(*f):
			c.addFlaw("call.field", "「%s」是%s，无法发送至外部系统", f.Title, c.d.describeSets(f.At))
		case len(f.Only) > 0 && i < len(call.Fields):
			c.addFlaw("call.private", "「%s」为保密字段。确需发送的，请在「保密字段」（private）中选择", f.Title)
		}
	}
}

// checkConnectionName adds a flaw if the name of an external system is empty or too long. It does not
// look the system up.
func (c *checker) checkConnectionName(name string) {
	if name == "" {
		c.addFlaw("connection.missing", "请选择外部系统")
	}
	c.checkLength(name, "外部系统名称", 20)
}

// warnAboutCall warns of private fields that leave the platform, and of fields that are still empty when they are sent.
func (c *checker) warnAboutCall(l Line) {
	if len(l.Call.Private) > 0 {
		c.addWarning("call.private", "保密字段%s将发送至「%s」。请确认对方有权获取，且已告知填写人",
			joinWords(l.Call.Private, c.d.fieldDisplayName), l.Call.Connection)
	}
	if len(l.Call.Private) > 0 && c.d.isCorrectable() {
		c.addWarning("call.corrected", "补正仅修改保密字段%s时，系统不会重新发送，须由经办人另行告知「%s」",
			joinWords(l.Call.Private, c.d.fieldDisplayName), l.Call.Connection)
	}
	for _, name := range l.Call.sentFields() {
		if f := c.d.Field(name); c.d.isLater(f.At, l.Name) {
			c.addWarning("call.empty", "「%s」在后续环节填写，发送时尚无内容", f.Title)
		}
	}
}

func (d *Definition) describeCall(c Call) string {
	sent := "办件编号" + textIf(len(c.Fields) > 0, "和"+joinWords(c.Fields, d.fieldDisplayName)) +
		textIf(len(c.Private) > 0, "，连同保密的"+joinWords(c.Private, d.fieldDisplayName))
	return c.Title + "：将" + sent + "发送至「" + cmp.Or(c.Connection, "？") + "」"
}

// Connection is what the checker knows of a system that a district has registered.
type Connection struct {
	Name     string `json:"name"`
	Sends    bool   `json:"sends" doc:"whether the connection has an address"`
	Answers  bool   `json:"answers" doc:"whether the connection has a service account"`
	Disabled bool   `json:"disabled"`
}

// connectionName returns the name of the system that a line calls or waits for.
func (l Line) connectionName() string {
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
	return d.hasLine(func(l *Line) bool { return l.connectionName() == name })
}

// CheckConnections returns a flaw for each line whose external system is not in registered, is disabled, or is not
// set up for that use.
func (d *Definition) CheckConnections(registered []Connection) []Flaw {
	c := &checker{d: d}
	for _, l := range d.Lines() {
		name := l.connectionName()
		if name == "" {
			continue
		}
		c.locateAtLine(*l)
		switch k := findFirst(registered, func(k Connection) bool { return k.Name == name }); {
		case k == nil:
			c.addFlaw("connection.unknown", "本区未登记「%s」。请在「管理 › 系统对接 › 对外发送」中登记，或改选其他系统",
				name)
		case k.Disabled:
			c.addFlaw("connection.disabled", "「%s」已停用。请在「管理 › 系统对接 › 对外发送」中启用，或改选其他系统", name)
		case l.Call != nil && !k.Sends:
			c.addFlaw("connection.address", "「%s」尚未设置接收地址。请在「管理 › 系统对接 › 对外发送」中填写", name)
		case l.Ask != nil && !k.Answers:
			c.addFlaw("connection.account", "「%s」尚未指定答复账号。请在「管理 › 系统对接 › 对外发送」中选择", name)
		}
	}
	return c.flaws
}
