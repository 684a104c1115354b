package sim

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
)

// DistrictCode is the code of the generated district.
const DistrictCode = "LH"

// Password is the password of every generated account.
const Password = "simulated-2026"

// PasswordHash returns the hash of Password, which is computed only once.
var PasswordHash = sync.OnceValues(func() (string, error) { return auth.HashPublished(Password) })

// District is a district of real shape: people with two posts, vacant posts, namesakes, two communities with one name.
type District struct {
	Departments, Streets, Communities []record.Unit
	// Actors are the posts that are held now.
	Actors                   []*Actor
	Admin, Operator, Auditor *Actor

	accounts  int
	TwoLevels []string      // users who hold, or have held, posts in a community and in a street
	Deputies  []Delegation  // the delegations that were made
	Merged    []record.Unit // in the order of the merges; they have left the lists above
	// Those who only prepare or read are not among the Actors, so that no task or second post comes to them.
	assistants, leaders []*Actor
	formerHolders       []formerHolder
}

// Actor is a person in one post, with a session of its own.
type Actor struct {
	*Client
	User, Name string
	Unit       string
	Role       procedure.Role
	PostID     string
	Office     string
	Custom     *record.CustomPost // that carries Role; nil: the post is built in
}

// The characters from which names are drawn.
var (
	Surnames   = []rune("王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹")
	GivenNames = []rune("伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平刚桂英华玉兰国建文")
)

// PersonName is a random name. They repeat, as real ones do.
func (w *World) PersonName() string {
	name := []rune{Pick(w, Surnames), Pick(w, GivenNames)}
	if w.Chance(65) {
		name = append(name, Pick(w, GivenNames))
	}
	return string(name)
}

// departments are those of the district with their posts.
var departments = []struct {
	code, name string
	roles      []procedure.Role
}{
	{"ZFB", "区政府办", []procedure.Role{procedure.GovernmentOffice, procedure.Supervision}},
	{"ZZB", "区委组织部", []procedure.Role{procedure.Organisation, procedure.AdmissionMember}},
	{"SGB", "区委社会工作部", []procedure.Role{procedure.AdmissionOffice, procedure.JointMeeting}},
	{"MZJ", "区民政局", []procedure.Role{procedure.AdmissionMember, procedure.DepartmentClerk, procedure.DepartmentHead}},
	{"CZJ", "区财政局", []procedure.Role{procedure.AdmissionMember, procedure.PurchaseOffice}},
	{"TJJ", "区统计局", []procedure.Role{procedure.DepartmentClerk, procedure.DepartmentHead}},
	{"CGJ", "区城管局", []procedure.Role{procedure.DepartmentClerk, procedure.DepartmentHead}},
	{"CY", "区城运中心", []procedure.Role{procedure.Hotline}},
	{"SJJ", "区数据局", procedure.SeparatedRoles()},
}

// generateDistrict draws the district and saves it.
func (w *World) generateDistrict(ctx context.Context) error {
	city := record.Unit{Code: "JB", Name: "江滨市", Level: procedure.City, Path: "/JB/"}
	below := func(parent record.Unit, code, name string, level procedure.Level) record.Unit {
		return record.Unit{
			Code:     code,
			Name:     name,
			Level:    level,
			Parent:   parent.Code,
			Path:     parent.Path + code + "/",
			District: DistrictCode,
		}
	}

	district := below(city, DistrictCode, "临河区", procedure.District)
	var absent procedure.Role // no unit has this post yet
	if w.Chance(25) {
		absent = Pick(w, []procedure.Role{
			procedure.AdmissionMember, procedure.AdmissionMember, procedure.PurchaseOffice, procedure.Organisation,
			procedure.Supervision,
		})
	}

	staff := func(u record.Unit, roles []procedure.Role) {
		var last *Actor
		for _, role := range roles {
			separated := slices.Contains(procedure.SeparatedRoles(), role)
			if !separated && (role == absent || w.Chance(4)) {
				continue
			}
			twoPosts := (role == procedure.PartySecretary && w.Chance(60)) || w.Chance(10) // 一肩挑 is the usual case
			if last != nil && twoPosts && !separated {
				last = w.NewActor(last.User, last.Name, u.Code, role)
			} else {
				last = w.NewActor(w.newLogin(), w.PersonName(), u.Code, role)
			}
			w.Actors = append(w.Actors, last)
			if !separated && w.Chance(15) {
				w.Actors = append(w.Actors, w.NewActor(w.newLogin(), w.PersonName(), u.Code, role))
			}
		}
	}

	for _, d := range departments {
		w.Departments = append(w.Departments, below(district, DistrictCode+"-"+d.code, d.name, procedure.Department))
		staff(w.Departments[len(w.Departments)-1], d.roles)
	}

	names := []string{"新华", "望江", "柳岸", "石桥", "新华", "东湖", "南园", "北辰"}
	for i, name := range []string{"东关街道", "西城街道"} {
		street := below(district, fmt.Sprintf("%s-%02d", DistrictCode, i+1), name, procedure.Street)
		w.Streets = append(w.Streets, street)
		staff(street, rolesAt(procedure.Street))
		for n := range w.Between(2, 4) {
			w.Communities = append(w.Communities,
				below(street, fmt.Sprintf("%02d%02d", i+1, n+1), names[4*i+n]+"社区", procedure.Community))
			staff(w.Communities[len(w.Communities)-1], rolesAt(procedure.Community))
		}
	}

	for _, a := range w.Actors {
		a.PostID = fmt.Sprintf("%s-%s", a.User, a.Role)
	}
	officers := DistrictCode + "-SJJ"
	w.Admin = w.Actor(officers, procedure.Admin)
	w.Operator = w.Actor(officers, procedure.Operator)
	w.Auditor = w.Actor(officers, procedure.Auditor)
	return w.saveDistrict(ctx, slices.Concat([]record.Unit{city, district}, w.Departments, w.Streets, w.Communities))
}

// saveDistrict writes the units and the actors as an import would, unless the database has them already.
func (w *World) saveDistrict(ctx context.Context, units []record.Unit) error {
	s := w.Program.Store
	saved, err := s.Units(ctx)
	if err != nil || len(saved) > 0 {
		return err
	}

	hash, err := PasswordHash()
	if err != nil {
		return err
	}
	for _, u := range units {
		if err := s.SaveUnit(ctx, u); err != nil {
			return err
		}
	}

	created := map[string]bool{}
	for _, a := range w.Actors {
		if !created[a.User] {
			if err := s.CreateUser(ctx, record.User{ID: a.User, Name: a.Name}, hash); err != nil {
				return err
			}
		}
		created[a.User] = true
		err := s.SavePost(ctx, record.Post{
			ID:       a.PostID,
			User:     a.User,
			Unit:     a.Unit,
			Role:     a.Role,
			RoleName: a.Role.Title(),
			From:     "2025-01-01",
		})
		if err != nil {
			return err
		}
	}

	return nil
}

func rolesAt(level procedure.Level) []procedure.Role {
	return slices.DeleteFunc(procedure.Roles(), func(r procedure.Role) bool { return r.Level() != level })
}

// DepartmentsWith are the codes of the departments that have a post when all are filled.
func DepartmentsWith(role procedure.Role) (codes []string) {
	for _, d := range departments {
		if slices.Contains(d.roles, role) {
			codes = append(codes, DistrictCode+"-"+d.code)
		}
	}
	return codes
}

func (w *World) newLogin() string {
	w.accounts++
	return fmt.Sprintf("u%d", w.accounts)
}

// NewActor returns an actor for an account that exists. He signs in with his first request.
func (w *World) NewActor(user, name, unit string, role procedure.Role) *Actor {
	a := &Actor{
		Client: w.Stranger(fmt.Sprintf("%s %s@%s", user, role, unit)),
		User:   user,
		Name:   name,
		Unit:   unit,
		Role:   role,
	}
	a.signIn = func() {
		var me auth.Me
		a.Post("/session", Object{"login": user, "password": Password}).Into(&me)
		if me.Active.ID != a.PostID {
			a.Do(http.MethodPut, "/session/post", Object{"post": a.PostID}).Must()
		}
	}
	return a
}

// Holders are the people in a post of a unit. An empty unit or role matches every one. The posts of a merged unit
// are its successor's.
func (w *World) Holders(unit string, role procedure.Role) []*Actor {
	unit = w.Successor(unit)
	return slices.DeleteFunc(slices.Clone(w.Actors), func(a *Actor) bool {
		return (unit != "" && a.Unit != unit) || (role != "" && !a.carries(role))
	})
}

// Actor is somebody in a post of a unit. A vacant post is filled first.
func (w *World) Actor(unit string, role procedure.Role) *Actor {
	if holders := w.Holders(unit, role); len(holders) > 0 {
		return Pick(w, holders)
	}
	return w.Appoint(unit, role)
}

// Appoint gives a post to a new person.
func (w *World) Appoint(unit string, role procedure.Role) *Actor {
	if role.IsOffice() {
		return w.appointToOffice(unit, role)
	}
	a := w.GivePost(w.NewPerson(unit, role))
	w.Actors = append(w.Actors, a)
	return a
}

// NewPerson creates the account of somebody who is to get a post.
func (w *World) NewPerson(unit string, role procedure.Role) *Actor {
	a := w.NewActor(w.newLogin(), w.PersonName(), w.Successor(unit), role)
	hash, err := PasswordHash() // an account made through the API would cost a real password hash
	if err == nil {
		err = w.Change(func(w *World) error {
			return w.Program.Store.CreateUser(context.Background(), record.User{ID: a.User, Name: a.Name}, hash)
		})
	}
	if err != nil {
		w.Fatalf("sim.account", "", "%v", err)
	}
	return a
}

// GivePost has the administrator appoint an actor to his post.
func (w *World) GivePost(a *Actor) *Actor {
	body := Object{"user": a.User, "unit": a.Unit, "from": w.Today().String()}
	if a.Custom == nil && a.Role.Own() {
		a.Custom = w.OwnPost(a.Role)
	}
	if a.Custom != nil {
		body["custom"] = a.Custom.ID
	} else {
		body["role"] = a.Role
	}
	a.PostID = w.RequestPost(body)
	return a
}

// RequestPost has the administrator give a post, and the operator approve it where it waits. It returns the post's id.
func (w *World) RequestPost(body Object) string {
	var post record.Post
	w.Admin.Post("/posts", body).Into(&post)
	if post.Waits {
		w.approve(post.ID)
	}
	return post.ID
}

func (w *World) approve(proposal string) {
	w.Operator.Post("/remedies/"+proposal+"/confirm", Object{"reason": "已向本人核实。"}).Must()
}

// Dismiss ends somebody's post. The actor makes no more requests.
func (w *World) Dismiss(a *Actor) {
	before := w.proposals()
	if !w.Admin.Do(http.MethodDelete, "/posts/"+a.PostID, nil).OK() {
		return
	}
	for _, id := range w.proposals(before...) {
		w.approve(id)
	}
	isLeaver := func(o *Actor) bool { return o == a }
	w.Actors = slices.DeleteFunc(w.Actors, isLeaver)
	w.assistants = slices.DeleteFunc(w.assistants, isLeaver)
}

// CommunitiesOf are the communities of a street.
func (w *World) CommunitiesOf(street string) []record.Unit {
	return slices.DeleteFunc(slices.Clone(w.Communities), func(u record.Unit) bool {
		return u.Parent != w.Successor(street)
	})
}

// StreetOf is the code of a community's street today.
func (w *World) StreetOf(community string) string {
	return w.Communities[slices.IndexFunc(w.Communities, func(u record.Unit) bool {
		return u.Code == w.Successor(community)
	})].Parent
}

// SomeOf are the codes of at least one of some units, and of at most so many.
func (w *World) SomeOf(units []record.Unit, most int) (codes []string) {
	for _, u := range Shuffled(w, units)[:min(w.Between(1, most), len(units))] {
		codes = append(codes, u.Code)
	}
	return codes
}

// OwnPost returns the custom post that has a role of its own.
func (w *World) OwnPost(role procedure.Role) *record.CustomPost {
	if known, ok := w.Memory[string(role)].(*record.CustomPost); ok {
		return known
	}
	posts, err := w.Program.Store.CustomPosts(context.Background())
	i := slices.IndexFunc(posts, func(c record.CustomPost) bool { return c.Role == role })
	if i < 0 {
		w.Fatalf("sim.account", "", "no post has the role %s: %v", role, err)
	}
	w.Memory[string(role)] = &posts[i]
	return &posts[i]
}

// SomeCommunities returns the codes of a few random communities of a street.
func (w *World) SomeCommunities(street string) []string { return w.SomeOf(w.CommunitiesOf(street), 2) }
