package checker

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// An `enter` step copies form fields into a register (台账), a table that collects rows from many cases. This file
// validates such steps, including who may read the rows.

// checkRegisterEntry checks the name, fields, readers and key of a register entry, and that the register's other
// entries agree with it.
func (c *checker) checkRegisterEntry(e flow.Entry) {
	c.requireText(e.Register, "台账名称", 20)
	c.checkLength(e.State, "台账状态", 10)
	c.checkLength(e.Otherwise, "中途结束时的状态", 10)
	if strings.ContainsAny(e.Register, ":/") || e.Register != strings.TrimSpace(e.Register) {
		c.addFlaw("order.enter", "台账名称不得包含冒号、斜线，首尾不得有空格")
	}

	if !c.d.HasColumns(e) ||
		!slices.Contains([]procedure.FieldType{
			procedure.FieldText, procedure.FieldChoice,
		}, c.d.Field(e.Fields[0]).Type) {
		c.addFlaw("order.enter", "请选择记入台账的字段；首个字段为记录名称，须为单行文字或单选")
		return
	}

	c.checkRegisterReaders(e)
	c.checkRegisterKey(e)
	differs := func(o flow.Entry) bool {
		return o.Register == e.Register &&
			(o.Readers != e.Readers || !slices.Equal(o.Posts, e.Posts) || o.Key != e.Key || o.KeyField != e.KeyField)
	}
	if slices.ContainsFunc(c.d.RegisterEntries(), differs) {
		c.addFlaw("register.differs", "记入「%s」的各步骤，「查看范围」和「合并规则」须一致", e.Register)
	}
}

// checkRegisterReaders adds flaws if a register's readers are invalid, or would see private fields or residents' data
// that they may not.
func (c *checker) checkRegisterReaders(e flow.Entry) {
	switch {
	case e.Readers != "" && flow.ReadersWords[e.Readers] == "":
		c.addFlaw("register.readers", "请选择台账的查看范围")
	case c.d.RecordsResidentData(e) && e.Readers != "" && e.Readers != procedure.ReadersCase:
		c.addFlaw("register.readers",
			"本台账含居民填写的非公示字段，系统已告知居民，这些内容仅向有权查看办件的人员开放。「查看范围」请选择「%s」",
			flow.ReadersWords[procedure.ReadersCase])
	case (e.Readers == procedure.ReadersPosts) != (len(e.Posts) > 0):
		c.addFlaw("register.readers", "向指定岗位开放的台账须选择岗位，其他台账不得选择")
	}
	for _, post := range e.Posts {
		c.checkRole(post)
	}
	for _, column := range c.d.Row(e).Columns[1:] {
		if column.Private && e.Readers == procedure.ReadersDistrict {
			c.addFlaw("register.private", "「%s」为保密字段，不得记入全区可查看的台账。请修改「查看范围」或移除该字段",
				column.Title)
		}
	}
}

// checkRegisterKey checks the setting that decides which entries are merged into one row of a register.
func (c *checker) checkRegisterKey(e flow.Entry) {
	f := c.d.Field(e.KeyField)
	switch {
	case e.Key != "" && flow.KeyWords[e.Key] == "":
		c.addFlaw("register.key", "请选择合并规则")
	case e.Key != procedure.KeyField && e.KeyField != "":
		c.addFlaw("register.key", "仅按证件号码合并的台账需选择号码字段")
	case e.Key == procedure.KeyField &&
		(f == nil || (f.Type != procedure.FieldText && f.Type != procedure.FieldID) || c.d.IsLater(f.At, c.at.Line)):
		c.addFlaw("register.key", "请选择证件号码字段：类型须为身份证号码或单行文字，且在本步骤之前填写")
	}
}

// warnAboutRegister warns of personal data that the whole district would read, and of rows that would
// overwrite each other.
func (c *checker) warnAboutRegister(e flow.Entry) {
	row := c.d.Row(e).WithDefaults()
	if c.d.Confined && row.Readers != procedure.ReadersCase {
		c.addWarning("register.unconfined",
			"本事项仅限参与办理的人员查看，但本台账还向其他人员开放。如需限制，「查看范围」请选择「%s」",
			flow.ReadersWords[procedure.ReadersCase])
	}

	for i, column := range row.Columns {
		if row.Readers == procedure.ReadersDistrict && (column.LooksPersonal() || (i == 0 && column.NamesPerson())) {
			c.addWarning("register.personal",
				"「%s」可能属于个人信息，登记后全区工作人员均可查看、导出。请修改「查看范围」或移除该字段",
				column.Title)
		}
	}

	money := slicex.Locate(
		row.Columns,
		func(column procedure.Column) bool { return column.Type == procedure.FieldMoney },
	)
	switch name := row.Columns[0]; {
	case row.Key == procedure.KeyName && name.NamesPerson():
		c.addWarning("register.namesakes",
			"按「%s」合并会将同名人员合为一条记录。「合并规则」请选择「%s」或按证件号码合并",
			name.Title, flow.KeyWords[procedure.KeyCase])
	case money != nil && row.Key != procedure.KeyCase && (e.Key != "" || row.Readers != procedure.ReadersDistrict):
		c.addWarning("register.amount",
			"多个办件合为一条记录时，「%s」仅显示最新值，不作累加。如需逐笔列明，「合并规则」请选择「%s」",
			money.Title, flow.KeyWords[procedure.KeyCase])
	}
}
