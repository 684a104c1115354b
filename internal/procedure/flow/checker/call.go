package checker

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// checkCall adds flaws if a `call` line lacks a title, system or post, lies in a per-unit list, or names fields
// that cannot be sent.
func (c *checker) checkCall(call flow.Call, in listContext) {
	c.requireText(call.Title, "步骤名称", 20)
	c.checkConnectionName(call.Connection)
	c.checkPlacedWho(call.Who)
	if in.each != nil {
		c.addFlaw("call.each", "分单位办理的步骤内不得向外部系统发送数据。请将本步骤移出")
	}

	sent := call.SentFields()
	for i, name := range sent {
		switch f := c.d.Field(name); {
		case f == nil || slices.Contains(sent[:i], name):
			c.addFlaw("call.field", "待发送的字段不存在或重复选择")
		case f.Type == procedure.FieldFile:
			c.addFlaw("call.field", "「%s」是上传的材料，无法发送至外部系统", f.Title)
		case c.d.IsPerSet(*f):
			c.addFlaw("call.field", "「%s」是%s，无法发送至外部系统", f.Title, c.d.DescribeSets(f.At))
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
func (c *checker) warnAboutCall(l flow.Line) {
	if len(l.Call.Private) > 0 {
		c.addWarning("call.private", "保密字段%s将发送至「%s」。请确认对方有权获取，且已告知填写人",
			phrase.Join(l.Call.Private, c.d.FieldDisplayName), l.Call.Connection)
	}
	if len(l.Call.Private) > 0 && c.d.IsCorrectable() {
		c.addWarning("call.corrected", "补正仅修改保密字段%s时，系统不会重新发送，须由经办人另行告知「%s」",
			phrase.Join(l.Call.Private, c.d.FieldDisplayName), l.Call.Connection)
	}
	for _, name := range l.Call.SentFields() {
		if f := c.d.Field(name); c.d.IsLater(f.At, l.Name) {
			c.addWarning("call.empty", "「%s」在后续环节填写，发送时尚无内容", f.Title)
		}
	}
}

// CheckConnections returns a flaw for each line whose external system is not in registered, is disabled, or is not
// set up for that use.
func CheckConnections(d *flow.Definition, registered []flow.Connection) []flow.Flaw {
	c := &checker{d: d}
	for _, l := range d.Lines() {
		name := l.ConnectionName()
		if name == "" {
			continue
		}
		c.locateAtLine(*l)
		switch k := slicex.Locate(registered, func(k flow.Connection) bool { return k.Name == name }); {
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

// checkSystemStage checks that a stage which another system answers does nothing that only people may do.
func (c *checker) checkSystemStage(l flow.Line, in listContext) {
	s := l.Ask
	if s.System == "" {
		return
	}

	c.checkConnectionName(s.System)
	switch {
	case in.each != nil:
		c.addFlaw("system.stage", "分单位办理的步骤内不得等待外部系统答复。请将本步骤移出")
	case s.Undated != "":
		c.addFlaw("system.stage", "等待外部系统答复须设置期限，以便到期跟进")
	case (s.Sign != procedure.Single && s.Sign != procedure.Any) || s.Corrects || len(s.Back) > 0:
		c.addFlaw("system.stage", "外部系统不得会签、修改申请表或退回。请将其答复转至人工办理的环节")
	}

	for _, a := range s.Answers {
		switch {
		case a.IsConsent():
			c.addFlaw("system.decides",
				"外部系统无权审批，答复不得为「%s」。请改为其反馈的事实或结果，如「已办结」「查有记录」，再由人工决定",
				a.Label)
		case a.Names != nil || a.Pays || a.Joins || a.Attachment || a.Resident != "" ||
			len(a.Revises)+len(a.Clocks) > 0:
			c.addFlaw("system.stage",
				"外部系统的答复「%s」不得派单、付款、并案、更正、调整时限或要求附件，也不得由居民作出", a.Label)
		}
	}

	for _, name := range c.d.FieldsAskedAt(l.Name) {
		if f := c.d.Field(name); f.Type == procedure.FieldFile && !f.Optional {
			c.addFlaw("system.stage", "外部系统无法上传材料，「%s」不得设为必填", f.Title)
		}
	}
}
