package procedure

import (
	"cmp"
	"regexp"
	"slices"
)

// A register is a table into which cases write rows. This file says who may read an entry and which entries belong to
// the same row. Where a definition does not choose, the defaults are guessed from the Chinese titles of the columns.

// RegisterReaders says who reads what a case has written into a register.
type RegisterReaders string

// The readers of an entry.
const (
	ReadersCase     RegisterReaders = "case"     // the users who see the case
	ReadersPosts    RegisterReaders = "posts"    // those users, and the holders of some posts
	ReadersDistrict RegisterReaders = "district" // all officials of the district
)

// RegisterKey says which entries of a unit make one row.
type RegisterKey string

// The keys of a row.
const (
	KeyCase  RegisterKey = "case"  // each case has its own row
	KeyField RegisterKey = "field" // entries with the same identity number or credit code
	KeyName  RegisterKey = "name"  // entries with the same first column: for organisations and things
)

// ProjectList is the one register that a template open to residents writes into, with what its notices make public.
const ProjectList = "项目清单"

// templateRegisters are the lists of organisations and projects that the library's templates share within a district.
var templateRegisters = []string{"驻区单位", "需求清单", "资源清单", ProjectList}

var (
	personTitle = regexp.MustCompile(`姓名|名字|户主|对象|(人|者|员|居民|业主|儿童|学生)(名称)?$`)
	thingTitle  = regexp.MustCompile(
		`名称|单位|组织|机构|企业|公司|商户|项目|事项|议题|主题|场地|场所|地点|设施|设备|物资|资产|小区|楼栋`,
	)
	personsList = regexp.MustCompile(
		`名册|名单|人员|低保|特困|困难|救助|补助|补贴|津贴|慰问|帮扶|发放|老人|高龄|残疾|儿童|党员|志愿者`,
	)
	personalTitle = regexp.MustCompile(`姓名|户主|身份证|证件|护照|电话|手机|联系方式|微信|邮箱|住址|门牌|房号|户籍|出生|年龄|收入|工资|低保|银行|账号|卡号|病|残疾|健康`)
)

// NamesPerson reports whether the title of a column suggests that it holds the name of a person.
func (c Column) NamesPerson() bool { return personTitle.MatchString(c.Title) }

// LooksPersonal reports whether the column or a nested one is Private, holds a phone number, or has a title that
// suggests personal data.
func (c Column) LooksPersonal() bool {
	return c.Private ||
		c.Type == FieldPhone ||
		personalTitle.MatchString(c.Title) ||
		slices.ContainsFunc(c.Columns, Column.LooksPersonal)
}

// WithDefaults returns p with an empty Key and Readers filled in, unless p has no columns. Key defaults to KeyName if
// the first column seems to name a thing and not a person, and otherwise to KeyCase. Readers defaults to
// ReadersDistrict if the default key is KeyName, the register is one of templateRegisters and no column looks personal,
// and otherwise to ReadersCase.
func (p Registered) WithDefaults() Registered {
	if len(p.Columns) == 0 {
		return p
	}
	name, shared := p.Columns[0], slices.Contains(templateRegisters, p.Register)
	readers, key := ReadersCase, KeyCase
	if !name.NamesPerson() && !name.LooksPersonal() &&
		(shared || (thingTitle.MatchString(name.Title) && !personsList.MatchString(p.Register))) {
		key = KeyName
	}
	if shared && key == KeyName && !slices.ContainsFunc(p.Columns, Column.LooksPersonal) {
		readers = ReadersDistrict
	}
	p.Readers, p.Key = cmp.Or(p.Readers, readers), cmp.Or(p.Key, key)
	return p
}
