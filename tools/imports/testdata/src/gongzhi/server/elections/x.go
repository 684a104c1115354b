package elections

import (
	_ "gongzhi/internal/elections"
	_ "gongzhi/internal/elections/election" // want `only the catalogue, the workflow of the kind`
	_ "gongzhi/internal/purchases"          // want `no family imports another`
	_ "gongzhi/server/polls"                // want `server/elections must not import gongzhi/server/polls`
	_ "gorm.io/gorm"                        // want `server/elections must not import gorm.io/gorm`
)
