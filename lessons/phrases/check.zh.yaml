check.skip.missed: "探测未能进入所需的状态。"
