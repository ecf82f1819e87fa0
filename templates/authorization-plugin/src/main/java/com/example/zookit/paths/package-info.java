/** An authorization plugin that gives each user a subtree. */
package com.example.zookit.paths;
