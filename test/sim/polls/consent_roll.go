package polls

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/test/sim"
)

// importRoll draws the voters and imports a roll from which the product must find exactly those. In every other
// world, that file replaces the roll of an earlier vote, which the organiser has first taken over.
func (p *consentPoll) importRoll() {
	if p.versions == 0 && p.W.Seed%2 == 0 {
		p.takeEarlierRoll()
	}

	voters := p.drawVoters()
	p.versions++
	file := &rollFile{form: p.form, version: p.versions}
	if p.form.Counting == "owner" {
		file.addOwners(p.W, voters)
	} else {
		file.addResidents(voters)
	}

	p.pending, p.areas = voters, map[string]int64{}
	for _, v := range voters {
		p.areas[v.home] = v.area
	}
	p.imported = p.W.Now()
	fields := map[string]string{"accept": "true", "why": "按登记簿核定"}
	p.organiser().Upload("/polls/"+p.Number+"/roll", fields, file.upload()).Must()
}

// rollFile writes a roll as CSV.
type rollFile struct {
	form          consentForm
	version       int
	text          strings.Builder
	units, people int
}

func (f *rollFile) upload() sim.File {
	return sim.File{Field: "file", Name: "清册.csv", Content: []byte(f.text.String())}
}

// rollPerson is somebody on a roll, with an invented identity number.
type rollPerson struct{ name, id string }

func (f *rollFile) newPerson() rollPerson {
	f.people++
	id := fmt.Sprintf("99010119%02d0101%03d", 50+f.version, f.people)
	sum := 0
	for _, digit := range id { // GB 11643
		sum = (sum + int(digit-'0')) * 2 % 11
	}
	name := []rune{
		sim.Surnames[f.people%len(sim.Surnames)],
		sim.GivenNames[f.people%len(sim.GivenNames)],
		sim.GivenNames[f.version%len(sim.GivenNames)],
	}
	return rollPerson{name: string(name), id: id + string("10X98765432"[sum])}
}

// addLine writes the line of a new unit, and returns its code.
func (f *rollFile) addLine(cells ...string) string {
	f.units++
	code := fmt.Sprintf("1-1-%d", 100+f.units)
	fmt.Fprintf(&f.text, "%s,1,%d,%s\n", code, 100+f.units, strings.Join(cells, ","))
	return code
}

// addResidents writes one line for each household or resident.
func (f *rollFile) addResidents(voters []drawnVoter) {
	f.text.WriteString("编号,楼栋,房号,姓名,证件号码\n")
	for i := range voters {
		person := f.newPerson()
		voters[i].home = f.addLine(person.name, person.id)
	}
}

// The columns 用途, 建设单位所有 and 已交付 of a unit.
const (
	dwellingUnit    = "住宅,否,是"
	shopUnit        = "非住宅,否,是"
	parkingUnit     = "车位,否,是"
	unsoldUnit      = "住宅,是,"
	undeliveredUnit = "住宅,否,否"
)

func (f *rollFile) addUnit(kind string, area int64, owners ...rollPerson) string {
	var names, ids []string
	for _, o := range owners {
		names, ids = append(names, o.name), append(ids, o.id)
	}
	return f.addLine(kind, squareMetres(area), "登记簿", strings.Join(names, "；"), strings.Join(ids, "；"))
}

func squareMetres(area int64) string { return fmt.Sprintf("%d.%02d", area/100, area%100) }

// The ways in which one head holds his area (最高法建筑物区分所有权解释 art. 9).
const (
	holdsOne       = "one"
	holdsSeveral   = "several"          // one buyer with several units is one head
	holdsJointly   = "joint"            // so are joint owners, in whatever order they are named
	holdsUnsold    = "developer"        // so are all unsold and undelivered units together
	holdsParking   = "parking"          // it counts like a dwelling
	holdsUncounted = "parking-excluded" // where the form says so, it adds neither area nor a head
	holdsLinked    = "shared-owner"     // where the form says so, units with an owner in common are one head
	holdsApart     = "other-co-owner"   // otherwise, A alone and A with B are two
)

var rollHoldings = []string{
	holdsOne, holdsSeveral, holdsJointly, holdsUnsold, holdsParking, holdsUncounted, holdsLinked, holdsApart,
}

// addOwners writes the units of each owner.
func (f *rollFile) addOwners(w *sim.World, voters []drawnVoter) {
	f.text.WriteString("编号,楼栋,房号,用途,建设单位所有,已交付,建筑面积（平方米）,面积来源,业主姓名,证件号码\n")
	possible := []string{holdsOne, holdsSeveral, holdsJointly, holdsUnsold, holdsParking, holdsApart}
	if f.form.ExcludeParking {
		possible[slices.Index(possible, holdsParking)] = holdsUncounted
	}
	if f.form.BuyerKey == "anySharedOwner" {
		possible[slices.Index(possible, holdsApart)] = holdsLinked
	}

	holdings := sim.Shuffled(w, possible)
	var previous rollPerson
	for i := range voters {
		holding := holdsOne
		if i > 0 && i <= len(holdings) {
			holding = holdings[i-1]
		}
		w.Coverage.Reach("consent/holding/" + holding)
		owner := f.newPerson()
		voters[i].home = f.addHolding(holding, voters[i].area, owner, previous)
		previous = owner
	}
}

// addHolding writes the units of one head, and returns the code of the first. neighbour belongs to another head.
func (f *rollFile) addHolding(holding string, area int64, owner, neighbour rollPerson) (home string) {
	const small = 10_00
	switch holding {
	case holdsSeveral:
		home = f.addUnit(dwellingUnit, area-small, owner)
		f.addUnit(shopUnit, small, owner)
	case holdsJointly:
		partner := f.newPerson()
		home = f.addUnit(dwellingUnit, area-small, owner, partner)
		f.addUnit(dwellingUnit, small, partner, owner)
	case holdsUnsold:
		home = f.addUnit(unsoldUnit, area-2*small)
		f.addUnit(unsoldUnit, small)
		f.addUnit(undeliveredUnit, small, neighbour)
	case holdsParking:
		home = f.addUnit(dwellingUnit, area-small, owner)
		f.addUnit(parkingUnit, small, owner)
	case holdsUncounted:
		home = f.addUnit(dwellingUnit, area, owner)
		f.addUnit(parkingUnit, small, owner)
		f.addUnit(parkingUnit, small, f.newPerson())
	case holdsLinked:
		partner := f.newPerson()
		home = f.addUnit(dwellingUnit, area-2*small, owner)
		f.addUnit(dwellingUnit, small, partner)
		f.addUnit(dwellingUnit, small, owner, partner)
	case holdsApart:
		home = f.addUnit(dwellingUnit, area, owner, neighbour)
	default:
		home = f.addUnit(dwellingUnit, area, owner)
	}
	return home
}
