package notifystore

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// officers are the operators and administrators of a day, with the paths of all units.
type officers struct {
	posts []officerPost
	paths map[string]string // by code
}

type officerPost struct{ Role, Unit, UserID, Name, Path, District string }

// readOfficers returns the enabled operators and administrators who hold their post on a day, with the
// paths of all units.
func readOfficers(tx *gorm.DB, day string) (officers, error) {
	o := officers{paths: map[string]string{}}
	err := db.Fresh(tx).Table("posts").
		Select("posts.role, posts.unit, posts.user_id, users.name, units.path, units.district").
		Joins("JOIN units ON units.code = posts.unit").
		Joins("JOIN users ON users.id = posts.user_id").
		Where("posts.role IN ? AND NOT users.disabled", []procedure.Role{procedure.Operator, procedure.Admin}).
		Where("posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)", day, day).
		Order("posts.user_id, posts.role, posts.unit").
		Scan(&o.posts).Error
	if err != nil {
		return o, fmt.Errorf("read the officers: %w", err)
	}

	var units []struct{ Code, Path string }
	if err := db.Fresh(tx).Table("units").Select("code, path").Scan(&units).Error; err != nil {
		return o, fmt.Errorf("read the units: %w", err)
	}
	for _, u := range units {
		o.paths[u.Code] = u.Path
	}

	return o, nil
}

// responsibleFor returns the officers of some roles whose area contains one of some units, each once. Without units it
// returns those of all areas. One who is both administrator and operator counts as the former.
func (o officers) responsibleFor(units []string, roles ...procedure.Role) (list []notify.Officer) {
	listed := map[string]bool{}
	for _, post := range o.posts {
		if listed[post.UserID] || !slices.Contains(roles, procedure.Role(post.Role)) {
			continue
		}
		area := record.AreaOf(record.Unit{Path: post.Path, District: post.District})
		inArea := func(unit string) bool { return strings.HasPrefix(o.paths[unit], area) }
		if len(units) == 0 || slices.ContainsFunc(units, inArea) {
			listed[post.UserID] = true
			person := notify.Person{User: post.UserID, Name: post.Name}
			list = append(list, notify.Officer{
				Person: person,
				Unit:   post.Unit,
				Admin:  post.Role == string(procedure.Admin),
			})
		}
	}
	return list
}
