package ops

import "gongzhi/internal/procedure"

// The keys of Finding.Facts that name whose work is late, in Finding.Unit. Who holds that post is read when the
// incident is shown.
const (
	factHolderRole = "holder_role"
	factHolderUser = "holder_user"
)

// noteHolder stores in the finding whose work is late.
func (f *Finding) noteHolder(h procedure.Holder) {
	if f.Facts == nil {
		f.Facts = map[string]string{}
	}
	if h.User != "" {
		f.Facts[factHolderUser] = h.User
		return
	}
	f.Facts[factHolderRole] = string(h.Role)
}

// AwaitedHolder returns the post or person whose work is late, and false if the finding is about something else.
func (f Finding) AwaitedHolder() (procedure.Holder, bool) {
	h := procedure.Holder{Unit: f.Unit, Role: procedure.Role(f.Facts[factHolderRole]), User: f.Facts[factHolderUser]}
	return h, h.Role != "" || h.User != ""
}
