package committee

import "gongzhi/internal/procedure"

// CheckMemberCount adds a blocking finding to f unless serving is from 1 to 9 and equals the number of members
// on record, if any.
func CheckMemberCount(f *procedure.Findings, c Committee, serving int64) {
	switch {
	case serving < 1 || serving > 9:
		f.Block("form.required", "serving", "请填写居民委员会现有成员人数")
	case c.Known() && serving != int64(len(c.Members)):
		f.Block("committee.serving", "serving", "居民委员会现有 %d 名成员：%s", len(c.Members), c.Names())
	}
}

// CheckMember adds a blocking finding to f if the committee is on record and the named person is not a member.
func CheckMember(f *procedure.Findings, c Committee, field, name string) {
	if _, sits := c.Find(name); c.Known() && name != "" && !sits {
		f.Block("committee.member", field, "%s不是现任居民委员会成员（现任：%s）", name, c.Names())
	}
}
