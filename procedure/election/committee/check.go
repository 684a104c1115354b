package committee

import "gongzhi/procedure"

// CheckMemberCount compares the number of members with what is known of the committee.
func CheckMemberCount(f *procedure.Findings, c Committee, serving int64) {
	switch {
	case serving < 1 || serving > 9:
		f.Block("form.required", "serving", "请填写居民委员会现有几名成员")
	case c.Known() && serving != int64(len(c.Members)):
		f.Block("committee.serving", "serving", "居民委员会现有 %d 名成员：%s", len(c.Members), c.Names())
	}
}

// CheckMember refuses a person who is not on the committee, as far as that is known.
func CheckMember(f *procedure.Findings, c Committee, field, name string) {
	if _, sits := c.Find(name); c.Known() && name != "" && !sits {
		f.Block("committee.member", field, "%s不是现任居民委员会成员（现任：%s）", name, c.Names())
	}
}
