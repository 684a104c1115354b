package api

import (
	_ "gongzhi/features/polls/api" // want `features/elections/api must not import gongzhi/features/polls/api`
	_ "gongzhi/procedure/election" // want `only the catalogue, the workflow of the kind`
	_ "gongzhi/procedure/election/electing"
	_ "gongzhi/procedure/purchase/purchasing" // want `only the catalogue, the workflow of the kind`
	_ "gorm.io/gorm"                          // want `features/elections/api must not import gorm.io/gorm`
)
